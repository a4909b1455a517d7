import { bypass, expandGraph, type Graph } from '@/engine/core'

/**
 * The outcomes of each deciding brick, each as the outputs that then have a value. They are written out from the bricks’ help pages, so
 * that this reference shares nothing with the analysis that it checks. Any other brick gives all its outputs whenever it runs.
 */
const OUTCOMES: Readonly<Record<string, readonly (readonly string[])[]>> = {
  condition: [['true'], ['false']],
  switch: [['yes'], ['no'], ['otherwise']],
  deviation: [
    ['value', 'due', 'pass'],
    ['value', 'due'],
  ],
  dedupe: [
    ['value', 'isNew', 'pass'],
    ['isNew', 'repeated'],
  ],
  'rate-limit': [
    ['value', 'left', 'pass'],
    ['left', 'limited'],
  ],
  hysteresis: [['on', 'turnedOn'], ['on', 'turnedOff'], ['on']],
  'contract-write': [
    ['delivered', 'transaction'],
    ['failed', 'reason'],
  ],
  once: [['value', 'pass'], []],
  'when-present': [['value'], []],
  bound: [['value', 'within'], []],
  'max-age': [['value'], []],
  'jump-limit': [['value'], []],
}
const WRITES = ['feed-write', 'contract-write', 'notify']

/** The outputs that each deciding brick gives in one run, if it runs. */
type Row = ReadonlyMap<string, readonly string[]>

const flatten = (graph: Graph): Graph => bypass(expandGraph(graph).graph)

/** Runs a graph for one row of the table, and returns the writes that happen. An input without a wire holds nothing back. */
function writesIn({ nodes, wires }: Graph, row: Row): string[] {
  const known = new Map<string, boolean>()
  function runs(id: string): boolean {
    const cached = known.get(id)
    if (cached !== undefined) return cached
    const isMerge = nodes.find((node) => node.id === id)?.brick === 'merge'
    const entering = wires.filter(({ to }) => to.node === id)
    const joined = entering.filter(({ to }) => isMerge && to.port !== 'run')
    const arrives = ({ from }: (typeof wires)[number]) => runs(from.node) && (row.get(from.node)?.includes(from.port) ?? true)
    const result = entering.every((wire) => joined.includes(wire) || arrives(wire)) && (joined.length === 0 || joined.some(arrives))
    known.set(id, result)
    return result
  }
  const isStopped = nodes.some(({ id, brick }) => brick === 'stop' && wires.some(({ to }) => to.node === id) && runs(id))
  return isStopped ? [] : nodes.flatMap(({ id, brick }) => (WRITES.includes(brick) && runs(id) ? [id] : []))
}

/** Tries every outcome of every deciding brick, and returns the writes of both graphs that happen in a run of `after` but not of `before`. */
export function writesInMoreRuns(before: Graph, after: Graph): string[] {
  const [old, now] = [flatten(before), flatten(after)]
  const sources = new Set([...old.wires, ...now.wires].map(({ from }) => from.node))
  const deciders = new Map([...old.nodes, ...now.nodes].filter(({ id }) => sources.has(id)).map(({ id, brick }) => [id, OUTCOMES[brick]]))
  let rows: Row[] = [new Map()]
  for (const [id, outcomes] of deciders) if (outcomes) rows = rows.flatMap((row) => outcomes.map((one) => new Map([...row, [id, one]])))
  const added = rows.flatMap((row) => {
    const earlier = writesIn(old, row)
    return writesIn(now, row).filter((id) => !earlier.includes(id))
  })
  return [...new Set(added)].filter((id) => old.nodes.some((node) => node.id === id))
}
