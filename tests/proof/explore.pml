/* Every order of steps within the bounds. Each kind of step is told once, so that bounds too narrow for one do not go unnoticed. */

#include "state.pml"

c_decl { static char taken[256]; }

#define ALLOWED(name) true
#define MAY_BE_FENCED(b) true
#define MAY_BE_UNFENCED(b) true
#define AFTER c_code { if (now.kind && !taken[now.kind]) { taken[now.kind] = 1; printf("taken: %d\n", now.kind); } }

#include "steps.pml"
