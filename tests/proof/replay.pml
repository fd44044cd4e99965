/* Looks for steps that lead through all the views of a trace, in their order. What a view does not show (what is on its way, what a leader
 * knows of the ISR) is found by the search. replay.inc only reads and compares: it changes nothing of the model's state. */

#include "state.pml"

short reached;
bit astray = true;  /* until the first view is seen */
byte fenced_now, unfenced_now;
mtype withheld;

c_code {
  \#include "replay.inc"
}

#define ALLOWED(name) (!astray && withheld != name)
#define MAY_BE_FENCED(b) HAS(fenced_now, b)
#define MAY_BE_UNFENCED(b) HAS(unfenced_now, b)
#define AFTER c_code { now.astray = !is_on_the_way(); }

active proctype viewer() {
  c_code { read_trace(); };
  do
  :: d_step { c_expr { IS_AT_NEXT_VIEW } -> c_code { pass_view(); } }
  od
}

#include "steps.pml"
