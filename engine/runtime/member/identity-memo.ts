/**
 * Creates a memoizer keyed by object identity, so that members in one process that receive the very same task objects share one
 * computation. The first key must be an object, because entries live in a `WeakMap`. Rejections are not cached.
 */
export function createIdentityMemo<Result>(): (things: readonly [object, ...unknown[]], make: () => Promise<Result>) => Promise<Result> {
  const cache = new WeakMap<object, { things: readonly unknown[]; made: Promise<Result> }>()
  return (things, make) => {
    const [first] = things
    const found = cache.get(first)
    if (found?.things.every((thing, place) => thing === things[place])) return found.made
    const made = make()
    cache.set(first, { things, made })
    made.catch(() => cache.delete(first))
    return made
  }
}
