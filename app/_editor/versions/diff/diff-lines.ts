/** A stretch of two texts: in both, or in one. */
export interface Stretch {
  kind: 'same' | 'removed' | 'added'
  text: string
}

/** Beyond this many cells a comparison is by whole texts, so that no paste can stall the page. */
const MAX_CELLS = 1_000_000

/** Two texts line by line. */
export const diffLines = (before: string, after: string): Stretch[] => diffTokens(before.split('\n'), after.split('\n'))

/** Two lines word by word; joined, the stretches of one side are that side. */
export const diffWords = (before: string, after: string): Stretch[] => joinStretches(diffTokens(words(before), words(after)))

const words = (text: string): string[] => text.match(/[\p{L}\p{N}_]+|\s+|[^\p{L}\p{N}_\s]/gu) ?? []

/** The longest common subsequence; equal ends are set aside first, for most edits are small. */
function diffTokens(before: readonly string[], after: readonly string[]): Stretch[] {
  let start = 0
  while (start < before.length && start < after.length && before[start] === after[start]) start++
  let end = 0
  while (end < before.length - start && end < after.length - start && before[before.length - 1 - end] === after[after.length - 1 - end])
    end++
  const same = (text: string): Stretch => ({ kind: 'same', text })
  const old = before.slice(start, before.length - end)
  const now = after.slice(start, after.length - end)
  return [...before.slice(0, start).map(same), ...diffMiddle(old, now), ...before.slice(before.length - end).map(same)]
}

function diffMiddle(old: readonly string[], now: readonly string[]): Stretch[] {
  const removed = (text: string): Stretch => ({ kind: 'removed', text })
  const added = (text: string): Stretch => ({ kind: 'added', text })
  if (old.length * now.length > MAX_CELLS) return [...old.map(removed), ...now.map(added)]
  const width = now.length + 1
  const length = new Uint32Array((old.length + 1) * width)
  const at = (i: number, j: number): number => length[i * width + j] ?? 0
  for (let i = old.length - 1; i >= 0; i--)
    for (let j = now.length - 1; j >= 0; j--)
      length[i * width + j] = old[i] === now[j] ? at(i + 1, j + 1) + 1 : Math.max(at(i + 1, j), at(i, j + 1))
  const stretches: Stretch[] = []
  let [i, j] = [0, 0]
  while (i < old.length || j < now.length) {
    const [was, is] = [old[i], now[j]]
    if (was !== undefined && was === is) {
      stretches.push({ kind: 'same', text: was })
      i++
      j++
    } else if (was !== undefined && (is === undefined || at(i + 1, j) >= at(i, j + 1))) {
      stretches.push(removed(was))
      i++
    } else if (is !== undefined) {
      stretches.push(added(is))
      j++
    }
  }
  return stretches
}

function joinStretches(stretches: readonly Stretch[]): Stretch[] {
  const joined: Stretch[] = []
  for (const { kind, text } of stretches) {
    const last = joined.at(-1)
    if (last?.kind === kind) last.text += text
    else joined.push({ kind, text })
  }
  return joined
}
