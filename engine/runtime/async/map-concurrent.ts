const AT_ONCE = 8

/** Works through things side by side, but no more than a node takes well. */
export async function mapConcurrent<T>(all: readonly T[], work: (one: T) => Promise<void>): Promise<void> {
  const left = all.values()
  const workOn = async () => {
    for (const one of left) await work(one)
  }
  await Promise.all(Array.from({ length: AT_ONCE }, workOn))
}
