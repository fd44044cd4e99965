/* The C of replay.pml. The file TRACE holds numbers, in the order of these structs; core_trace.py writes it. */

struct SeenBroker { int life, epoch, leads, leo, hw, newest, record[256]; };
struct SeenView { int version, crashes, leader, isr, elr, last_leader, unfenced, acked; struct SeenBroker broker[3]; };

/* SPIN defines it after this file. */
void wrapup(void);

static struct SeenView *views;
static int view_count, furthest;

static int next_number(FILE *file) {
  int number;
  if (fscanf(file, "%d", &number) != 1) abort();
  return number;
}

static void read_trace(void) {
  now.withheld = atoi(getenv("WITHHELD"));
  if (views) return;
  FILE *file = fopen(getenv("TRACE"), "r");
  view_count = next_number(file);
  views = calloc(view_count, sizeof *views);
  for (struct SeenView *v = views; v < views + view_count; ++v) {
    if (fscanf(file, "%d %d %d %d %d %d %d %d", &v->version, &v->crashes, &v->leader, &v->isr, &v->elr, &v->last_leader, &v->unfenced, &v->acked) != 8) abort();
    for (struct SeenBroker *b = v->broker; b < v->broker + 3; ++b) {
      if (fscanf(file, "%d %d %d %d %d %d", &b->life, &b->epoch, &b->leads, &b->leo, &b->hw, &b->newest) != 6) abort();
      for (int at = 0; at < b->leo; ++at) b->record[at] = next_number(file);
    }
  }
  fclose(file);
}

static int is_between(int value, int one, int other) { return (value - one) * (value - other) <= 0; }

/* Without this the model could explain nearly anything, by a crash and an election that nobody saw. */
static int is_on_the_way(void) {
  const struct SeenView *to = views + now.reached, *from = to - 1;
  for (int b = 0; b < 3; ++b) {
    const struct SeenBroker *was = from->broker + b, *will = to->broker + b;
    const struct Broker *is = now.broker + b;
    if (is->life != was->life && is->life != will->life) return 0;
    if (!is_between(is->epoch, was->epoch, will->epoch) || !is_between(is->leo, was->leo, will->leo) || !is_between(is->hw, was->hw, will->hw)) return 0;
  }
  return now.version <= to->version && now.crashes <= to->crashes;
}

static int broker_is_as_seen(int b, const struct SeenBroker *seen) {
  const struct Broker *is = now.broker + b;
  if (is->life != seen->life || is->epoch != seen->epoch || is->leo != seen->leo || is->hw != seen->hw || is->newest != seen->newest) return 0;
  for (int at = 0; at < seen->leo; ++at)
    if (is->record[at] != seen->record[at]) return 0;
  return seen->leads < 0 || seen->leads == (is->epoch && now.reign[is->epoch].leader == b);
}

static int is_at_view(int number) {
  const struct SeenView *seen = views + number;
  const struct Decision *decided = now.decision + now.version;
  if (now.version != seen->version || now.reign[decided->epoch].leader != seen->leader || decided->isr != seen->isr) return 0;
  if (now.elr != seen->elr || now.last_leader != seen->last_leader) return 0;
  /* controller.pml takes this for granted. */
  if (seen->leader < 3 && (seen->isr & ~seen->unfenced)) return 0;
  int committed = 0;
  for (unsigned at = 0; at < sizeof now.acked; ++at) committed += now.acked[at] != 0;
  if (!now.gambled && seen->acked > committed) return 0;
  return broker_is_as_seen(0, seen->broker) && broker_is_as_seen(1, seen->broker + 1) && broker_is_as_seen(2, seen->broker + 2);
}

/* SPIN takes a call in a condition for a side effect. */
#define IS_AT_NEXT_VIEW is_at_view(now.reached)

static void pass_view(void) {
  if (++now.reached > furthest) printf("reached: %d\n", furthest = now.reached);
  if (now.reached == view_count) wrapup();
  now.astray = 0;
  now.unfenced_now = views[now.reached].unfenced;
  now.fenced_now = ~now.unfenced_now;
}
