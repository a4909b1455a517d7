import { vi } from 'vitest'
import { bricks } from '@/bricks'
import { type Graph, type PortRef, packBrick, proposePorts, type Wire } from '@/engine/core'
import { graphOf } from '@/engine/workflow/compile/safe-calls.fixture'
import { commands, runCommand } from '../commands'
import type { Shell } from '../commands/define-command'
import { createEditorStore, type EditorStore } from '../state/store'

type Nodes = Parameters<typeof graphOf>[0]

export const portOf = (text: string): PortRef => {
  const [node = '', port = ''] = text.split('.')
  return { node, port }
}

/** Reads a wire that is written as `from.port > to.port`. */
export const wireOf = (text: string): Wire => {
  const [from = '', to = ''] = text.split(' > ')
  return { from: portOf(from), to: portOf(to) }
}

export const graphIn = (store: EditorStore): Graph => store.getState().history.present

/** The wires into `run` inputs, except the one that starts the price source. */
export const controlWiresIn = (store: EditorStore): string[] =>
  graphIn(store)
    .wires.filter(({ to }) => to.port === 'run' && to.node !== 'price')
    .map(({ from, to }) => `${from.node}.${from.port} > ${to.node}`)
    .sort()

/** Bricks that a test can name in its wires. Each one that takes a value gets the agreed price. */
export const BRICKS: Nodes = {
  above: ['condition@3', { operator: 'gt', right: '9000' }],
  below: ['condition@3', { operator: 'lt', right: '20000' }],
  level: ['switch@3'],
  moved: ['deviation@3'],
  fresh: ['dedupe@2'],
  limit: ['rate-limit@2'],
  once: ['once@2'],
  crossed: ['hysteresis@1', { upper: '3000', lower: '2900' }],
  present: ['when-present@1'],
  range: ['bound@1', { min: '1' }],
  age: ['max-age@1'],
  jump: ['jump-limit@2'],
  round: ['round@2'],
  any: ['merge@1', { give: 'signal' }],
  stop: ['stop@1'],
  feed: ['feed-write@1'],
  pay: ['contract-write@5', { signature: 'payout()' }],
  tell: ['notify@7', { url: 'https://alerts.example.com/hook' }],
  log: ['notify@7', { url: 'https://alerts.example.com/log' }],
}

const VALUE_PORTS: Record<string, string | undefined> = { above: 'left', below: 'left' }
const WITHOUT_VALUE = ['any', 'stop', 'pay', 'limit']

/** Manual → Price oracle → Median, with the bricks of {@link BRICKS} that the wires or `others` name. */
export function workflowOf(wires: readonly string[], others: readonly string[] = []): Graph {
  const ends = wires.map(wireOf).flatMap(({ from, to }) => [from.node, to.node])
  const used = Object.entries(BRICKS).filter(([id]) => ends.includes(id) || others.includes(id))
  const valueWires = used
    .map(([id]) => ({ id, input: `${id}.${VALUE_PORTS[id] ?? 'value'}` }))
    .filter(({ id, input }) => !WITHOUT_VALUE.includes(id) && !wires.some((wire) => wire.endsWith(`> ${input}`)))
    .map(({ input }) => `agree.value > ${input}`)
  const source: Nodes = { start: ['manual@1'], price: ['price-oracle@6', { pair: 'ETH/USD', demo: true }], agree: ['median@1'] }
  const graph = graphOf({ ...source, ...Object.fromEntries(used) }, [
    'start.run > price.run',
    'price.price > agree.value',
    ...valueWires,
    ...wires,
  ])
  return { ...graph, nodes: graph.nodes.map((node, at) => ({ ...node, position: { x: 320 * at, y: 0 } })) }
}

export const storeOf = (wires: readonly string[], others: readonly string[] = []): EditorStore =>
  createEditorStore(bricks, workflowOf(wires, others))

/** Returns a function that runs a command as the page does, with a clipboard of its own. */
export function commandRunner(store: EditorStore): (id: string) => Promise<void> {
  let clipboard = ''
  const ignore = () => {}
  vi.stubGlobal('requestAnimationFrame', ignore)
  const shell: Shell = {
    dryRun: ignore,
    stopDryRun: ignore,
    saveNow: ignore,
    openPalette: ignore,
    focusSearch: ignore,
    focusFind: ignore,
    focusInspector: ignore,
    toggleTheme: ignore,
    say: ignore,
    refuse: ignore,
    download: ignore,
    writeClipboard: async (text) => {
      clipboard = text
    },
    readClipboard: async () => clipboard,
  }
  return async (id) => {
    const command = commands.find((one) => one.id === id)
    if (!command) throw new Error(`There is no command ${id}.`)
    const state = store.getState()
    let pending: unknown
    const run: typeof command.run = (context) => {
      const outcome = command.run(context)
      pending = outcome
      return outcome
    }
    runCommand({ ...command, run }, { graph: state.history.present, selection: state.selection, wires: state.wires, state, shell })
    await pending
  }
}

/** Packs bricks into a custom brick named Guard, as its dialog does. A selection that cannot be packed changes nothing. */
export function pack(store: EditorStore, ids: readonly string[]): void {
  const { history, compiled, commit } = store.getState()
  const header = { id: `custom:guard-${history.past.length}`, version: 1, name: 'Guard', icon: 'box', help: '' }
  const packed = packBrick(history.present, new Set(ids), { ...header, ...proposePorts(history.present, new Set(ids), compiled.views) })
  if (packed.ok) commit({ graph: packed.graph })
}
