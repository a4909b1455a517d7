/**
 * Returns a function that collects items, and passes them to `flush` together once the pending promise callbacks have run. The members of a
 * committee are called and finish in the same tick, so this wakes the other thread once instead of once per member.
 */
export function batchByTick<Item>(flush: (items: Item[]) => void): (item: Item) => void {
  const pending: Item[] = []
  return (item) => {
    if (pending.push(item) === 1) process.nextTick(() => flush(pending.splice(0)))
  }
}
