import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { commands, runCommand } from '@/app/_editor/commands'
import type { Command, Shell } from '@/app/_editor/commands/define-command'
import { commandFor, type KeyPress, keysOf } from '@/app/_editor/commands/keys'
import { noteKey, notesOf } from '@/app/_editor/edit/parts'
import { type CanvasHandle, createEditorStore, type EditorStore } from '@/app/_editor/state/store'
import type { Box } from '@/app/_graph/geometry'
import { bricks } from '@/bricks'
import { graphSchema } from '@/engine/workflow/graph/graph'
import { type CommandCase, commandCases } from './journeys/command-cases.fixture'
import type { EditorSnapshot } from './journeys/command-setups.fixture'

const demo = graphSchema.parse(JSON.parse(readFileSync('public/templates/eth-usd-demo.json', 'utf8')))

function unused(): never {
  throw new Error('This command needs a browser, so it cannot be tested as a variant.')
}

const shell: Shell = {
  dryRun: unused,
  stopDryRun: unused,
  saveNow: unused,
  openPalette: unused,
  focusSearch: unused,
  focusFind: unused,
  focusInspector: unused,
  toggleTheme: unused,
  say: unused,
  refuse: () => {},
  writeClipboard: unused,
  readClipboard: unused,
  download: unused,
}

/** The boxes of bricks and notes. Each brick gets a different size, so that aligning by one edge does not align the other too. */
function boxesOf(store: EditorStore): Map<string, Box & { colour: string }> {
  const graph = store.getState().history.present
  return new Map<string, Box & { colour: string }>([
    ...graph.nodes.map(({ id, position }, at) => [id, { ...position, width: 176 + 16 * at, height: 80 + 16 * at, colour: '' }] as const),
    ...notesOf(graph).map((note) => [noteKey(note), { ...note.position, ...note.size, colour: note.colour }] as const),
  ])
}

function openEditor(): EditorStore {
  const store = createEditorStore(bricks, demo)
  const canvas: CanvasHandle = {
    boxes: () => boxesOf(store),
    middle: () => ({ x: 400, y: 400 }),
    open: unused,
    fit: unused,
    follow: () => {},
    zoomBy: unused,
    zoomTo: unused,
    reveal: () => {},
    focus: unused,
    focusCanvas: unused,
    wirePopoverPosition: unused,
    nextBrickPopoverPosition: unused,
  }
  store.getState().set({ canvas })
  return store
}

/** The snapshot that the browser would take. Variants change only `nodes` and `wires`; the other fields have their initial values. */
function snapshotOf(store: EditorStore): EditorSnapshot {
  const { selection, history } = store.getState()
  return {
    nodes: Object.fromEntries([...boxesOf(store)].map(([id, box]) => [id, { ...box, selected: selection.has(id) }])),
    wires: history.present.wires.length,
    selectedWires: 0,
    ran: 0,
    disabled: 0,
    pauses: 0,
    dialog: undefined,
    view: '',
    theme: '',
    focus: '',
    toasts: '',
    panel: '',
    seenBy: '',
    said: '',
    inspector: '',
    minimap: true,
    palette: true,
    finding: false,
    edits: false,
    canUndo: false,
  }
}

function run(store: EditorStore, command: Command | undefined): void {
  const state = store.getState()
  const context = { graph: state.history.present, selection: state.selection, wires: state.wires, state, shell }
  expect(command && runCommand(command, context), 'the command was run').toBe(true)
}

/** Runs the command that a shortcut such as `Shift+Alt+Left` resolves to. */
function press(store: EditorStore, keys: string): void {
  const parts = keys.split('+')
  const key = (parts.at(-1) ?? '').replace(/^(Left|Right|Up|Down)$/, 'Arrow$1')
  const event: KeyPress = {
    key,
    ctrlKey: parts.includes('Mod'),
    metaKey: false,
    shiftKey: parts.includes('Shift'),
    altKey: parts.includes('Alt'),
  }
  run(store, commandFor(commands, event, false))
}

/** Does on the store what the setup of the same name does in the browser. */
function setUp(store: EditorStore, from: CommandCase['from']): void {
  if (from === 'note') {
    press(store, 'N')
    return
  }
  const { select } = store.getState()
  if (from === 'drawn') return
  select([from === 'deviation' ? 'deviation' : 'agree'])
  if (from === 'brick' || from === 'deviation') return
  for (const keys of ['Shift+Down', 'Shift+Right']) press(store, keys)
  select(from === 'two' ? ['agree', 'deviation'] : ['agree', 'deviation', 'feed'])
}

for (const command of commands) {
  const testCase = commandCases[command.id]
  if (!testCase?.variant) continue
  const shortcuts = keysOf(command)
  test(`${command.title}: ${shortcuts.join(', ') || 'from the list'}`, () => {
    for (const keys of shortcuts.length > 0 ? shortcuts : [undefined]) {
      const store = openEditor()
      setUp(store, testCase.from)
      const before = snapshotOf(store)
      if (keys === undefined) run(store, command)
      else press(store, keys)
      expect(testCase.works(snapshotOf(store), before), keys).toBe(true)
    }
  })
}
