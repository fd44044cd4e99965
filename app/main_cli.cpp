// `highwater-cli`: the program without a window.
#include "app/program.h"

int main(int argc, char** argv) { return hw::app::run(argc, argv, nullptr); }
