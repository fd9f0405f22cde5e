/** One counter on the board. It keeps its id when it changes piles, so that it is seen to travel. */
export interface Counter {
  id: number;
  pile: number;
  place: number;
}

/** Brings the piles to new sizes by moving as few counters as possible. The order of the list is kept. */
export function restack(counters: Counter[], sizes: number[]): Counter[] {
  const gaps = sizes.flatMap((size, pile) =>
    Array.from({ length: size }, (_, place) => ({ pile, place })).slice(counters.filter((c) => c.pile === pile).length),
  );
  const kept = counters.flatMap((c) => (c.place < sizes[c.pile]! ? [c] : gaps.splice(0, 1).map((gap) => ({ ...c, ...gap }))));
  const nextId = (counters.at(-1)?.id ?? 0) + 1;
  return [...kept, ...gaps.map((gap, i) => ({ id: nextId + i, ...gap }))];
}
