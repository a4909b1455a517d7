import fc from 'fast-check'
import { expect, it } from 'vitest'
import { type Graph, newestBrick, type PortRef } from '@/engine/core'
import { graphContextOf } from '../canvas/wires/drop-on-port'
import { commands } from '../commands'
import { addAfter } from '../edit/add-after'
import { applyFix } from '../edit/apply-fix'
import { candidatesFor } from '../edit/compatible'
import { setNamed } from '../edit/config'
import { joinFlow } from '../edit/join-flow'
import { type WireDrop, wireToBrick, wireToPort } from '../edit/layout/port-on-brick'
import { addNode, spliceNode } from '../edit/nodes'
import { splicePortsOf } from '../edit/splice'
import { setFrequency } from '../frequency/set-frequency'
import { type EditorStore, wireKey } from '../state/store'
import { answerQuestion } from './answer-question'
import { BRICKS, commandRunner, graphIn, pack, storeOf } from './conditions.fixture'
import { addWired, drawWire } from './draw-wire'
import { writesInMoreRuns } from './truth-table.fixture'

/** Chooses an item by the next of a test case’s random numbers. */
type Pick = <T>(items: readonly T[]) => T | undefined

function pickerOf(numbers: readonly number[]): Pick {
  let next = 0
  return (items) => items[(numbers[next++ % numbers.length] ?? 0) % items.length]
}

const SIGNALS: Readonly<Record<string, readonly string[]>> = {
  above: ['true', 'false'],
  below: ['true', 'false'],
  level: ['yes', 'no', 'otherwise'],
  moved: ['pass'],
  fresh: ['pass', 'repeated'],
  limit: ['pass', 'limited'],
  crossed: ['turnedOn', 'turnedOff'],
  once: ['pass'],
  any: ['value'],
  pay: ['delivered', 'failed'],
}
const VALUE_FILTERS = ['moved', 'fresh', 'once', 'present', 'range', 'age', 'jump', 'round']
const VALUE_READERS = [...VALUE_FILTERS, 'feed', 'tell']
const DECIDERS = Object.keys(BRICKS).filter((id) => !['stop', 'feed', 'pay', 'tell', 'log'].includes(id))

/** Wires each brick to random ones before it, so that the workflow has no cycle. */
function randomStore(deciders: readonly string[], hasStop: boolean, pick: Pick): EditorStore {
  const ids = [...deciders, ...(hasStop ? ['stop'] : []), 'feed', 'pay', 'tell']
  const wires = ids.flatMap((id, at) => {
    const earlier = ids.slice(0, at)
    const signals = earlier.flatMap((source) => (SIGNALS[source] ?? []).map((port) => `${source}.${port}`))
    const values = earlier.filter((source) => VALUE_FILTERS.includes(source)).map((source) => `${source}.value`)
    const inputs = id === 'any' ? ['value1', 'value2'] : ['run']
    return [
      ...inputs.map((port) => `${pick([...signals, 'start.run'])} > ${id}.${port}`),
      ...(VALUE_READERS.includes(id) ? [`${pick([...values, 'agree.value'])} > ${id}.value`] : []),
    ]
  })
  return storeOf(wires)
}

const idsIn = (store: EditorStore) => graphIn(store).nodes.map(({ id }) => id)

function portsIn(store: EditorStore, side: 'inputs' | 'outputs'): PortRef[] {
  const { views } = store.getState().compiled
  return idsIn(store).flatMap((node) => Object.keys(views[node]?.[side] ?? {}).map((port) => ({ node, port })))
}

function draw(store: EditorStore, drop: WireDrop | undefined) {
  if (drop && 'to' in drop) drawWire(store, drop)
}

const pickBrick = (store: EditorStore, pick: Pick) => {
  const [name = '', settings = {}] = pick(Object.values(BRICKS)) ?? []
  const brick = newestBrick(store.getState().catalogue, name.replace(/@.*/, ''))
  return brick && { brick, settings: JSON.parse(JSON.stringify(settings)) }
}

/** Undo goes back to a graph that the user has had. The test checks it after every edit. */
const EDIT_COMMANDS = commands.filter(({ group, id }) => group === 'Edit' && id !== 'edit.undo').map(({ id }) => id)
const REMOVING_COMMANDS = ['edit.delete', 'edit.cut', 'edit.disable', 'edit.remove-keeping', 'edit.remove-wires']

interface Turn {
  store: EditorStore
  pick: Pick
  run: (command: string) => Promise<void>
}

function runOnSelection({ store, pick, run }: Turn, ids: readonly string[]) {
  const bricks = [pick(idsIn(store)), pick([undefined, undefined, pick(idsIn(store))])].flatMap((id) => id ?? [])
  store.getState().select(bricks)
  return run(pick(ids) ?? '')
}

/** What a user can do. The edits in {@link HARMLESS} must also give no notice. */
const EDITS = {
  anyCommand: (turn: Turn) => runOnSelection(turn, EDIT_COMMANDS),
  removingCommand: (turn: Turn) => runOnSelection(turn, REMOVING_COMMANDS),
  deleteWire({ store, pick, run }: Turn) {
    const wire = pick(graphIn(store).wires)
    store.getState().select([], wire ? [wireKey(wire)] : [])
    return run('edit.delete')
  },
  dropOnCard({ store, pick }: Turn) {
    const direction = pick(['from', 'from', 'to'] as const) ?? 'from'
    const [end, id] = [pick(portsIn(store, direction === 'from' ? 'outputs' : 'inputs')), pick(idsIn(store))]
    if (end && id && id !== end.node) draw(store, wireToBrick(graphContextOf(store.getState()), { ...end, direction }, id))
  },
  dropOnPort({ store, pick }: Turn) {
    const [from, to] = [pick(portsIn(store, 'outputs')), pick(portsIn(store, 'inputs'))]
    if (from && to) draw(store, wireToPort(graphContextOf(store.getState()), { ...from, direction: 'from' }, to))
  },
  secondControlWire({ store, pick }: Turn) {
    const to = pick(graphIn(store).wires.filter((wire) => wire.to.port === 'run'))?.to
    const from = to && pick(candidatesFor(graphIn(store), store.getState().compiled.views, to, 'to'))
    if (from) drawWire(store, { from: { node: from.node, port: from.port }, to })
  },
  moveWireEnd({ store, pick }: Turn) {
    const wire = pick(graphIn(store).wires)
    const kept = pick(['from', 'to'] as const) ?? 'from'
    const other = wire && pick(candidatesFor(graphIn(store), store.getState().compiled.views, wire[kept], kept))
    if (other) drawWire(store, { ...wire, [kept === 'from' ? 'to' : 'from']: { node: other.node, port: other.port } }, wire)
  },
  addNext({ store, pick }: Turn) {
    const [node, next] = [pick(idsIn(store)), pickBrick(store, pick)]
    if (node && next)
      store.getState().add(addAfter(graphContextOf(store.getState()), { node }, next.brick, { x: 0, y: 400 }, next.settings))
  },
  addFromPalette({ store, pick }: Turn) {
    const [selected, next] = [pick(idsIn(store)), pickBrick(store, pick)]
    if (!next) return
    const { graph, id } = addNode(graphIn(store), next.brick, { x: 0, y: 400 }, next.settings)
    addWired(store, joinFlow({ ...graphContextOf(store.getState()), graph }, id, selected))
  },
  changeFunction({ store, pick }: Turn) {
    const signature = pick(['payout()', 'setPrice(uint256 price)']) ?? ''
    store.getState().configure(setNamed(graphIn(store), 'pay', 'signature', signature))
    store.getState().finishSettings()
  },
  answerFrequency({ store, pick }: Turn) {
    const { catalogue, commit } = store.getState()
    const graph = setFrequency(
      graphIn(store),
      catalogue,
      pick(['pay', 'tell']) ?? '',
      pick(['every_run', 'on_change', 'once'] as const) ?? 'once',
    )
    if (graph) commit({ graph })
  },
  fix({ store, pick }: Turn) {
    const { compiled, catalogue, add } = store.getState()
    const fix = pick(compiled.result.diagnostics.flatMap((diagnostic) => diagnostic.fix ?? []))
    const edit = fix && applyFix(graphIn(store), fix, catalogue)
    if (edit) add(edit)
  },
  splice({ store, pick }: Turn) {
    const [wire, next] = [pick(graphIn(store).wires), pickBrick(store, pick)]
    const through = wire && next && splicePortsOf(next.brick, next.settings, wire, store.getState().compiled.views)
    if (through) addWired(store, spliceNode(graphIn(store), next.brick, wire.to, through, next.settings))
  },
  pack: ({ store, pick }: Turn) => pack(store, [pick(idsIn(store)) ?? '', pick(idsIn(store)) ?? '']),
  unpack({ store, pick, run }: Turn) {
    const instance = pick(graphIn(store).nodes.filter(({ brick }) => brick.startsWith('custom:')))
    store.getState().select(instance ? [instance.id] : [])
    return run('custom.unpack')
  },
}
type EditName = keyof typeof EDITS
const EDIT_NAMES = Object.keys(EDITS).filter((name): name is EditName => name in EDITS)
const HARMLESS: readonly EditName[] = ['pack', 'unpack']

/** Answers the question that an edit may have opened, or cancels it. */
function closeDialog({ store, pick }: Turn) {
  const { overlay, set } = store.getState()
  const answer = pick(['both', 'either', 'replace', undefined] as const)
  if (overlay?.kind === 'second-condition' && answer) answerQuestion(store, overlay, answer)
  set({ overlay: undefined })
}

function expectUndoRestores(store: EditorStore, copy: Graph, after: Graph) {
  store.getState().undo()
  expect(graphIn(store)).toEqual(copy)
  store.getState().redo()
  expect(graphIn(store)).toBe(after)
}

const numbers = fc.noBias(fc.array(fc.nat(9999), { minLength: 24, maxLength: 24 }))
const edits = fc.array(fc.tuple(fc.constantFrom(...EDIT_NAMES), numbers), { minLength: 4, maxLength: 8 })
const deciders = fc.shuffledSubarray(DECIDERS, { minLength: 2, maxLength: 5 })

it('no edit lets a write happen in more runs without a notice, and one undo restores the graph', { timeout: 120_000 }, async () => {
  let weakeningCount = 0
  await fc.assert(
    fc.asyncProperty(deciders, fc.boolean(), numbers, edits, async (bricks, hasStop, wiring, steps) => {
      const store = randomStore(bricks, hasStop, pickerOf(wiring))
      const run = commandRunner(store)
      for (const [name, choices] of steps) {
        const turn = { store, run, pick: pickerOf(choices) }
        const before = graphIn(store)
        const copy = structuredClone(before)
        const earlierNotice = store.getState().weakening
        await EDITS[name](turn)
        closeDialog(turn)
        store.getState().endUndoStep()
        const { weakening } = store.getState()
        const after = graphIn(store)
        const noticed = weakening === earlierNotice ? [] : (weakening?.writes.map(({ write }) => write) ?? [])
        const weakened = writesInMoreRuns(before, after)
        weakeningCount += Number(weakened.length > 0)
        expect(noticed, name).toEqual(expect.arrayContaining(weakened))
        if (HARMLESS.includes(name)) expect(noticed, name).toEqual([])
        if (after !== before) expectUndoRestores(store, copy, after)
      }
    }),
    { numRuns: 80 },
  )
  expect(weakeningCount).toBeGreaterThan(20)
})
