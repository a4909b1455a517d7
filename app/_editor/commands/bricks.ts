import { setDisabled } from '../edit/disable'
import { describeSelection, partsOf } from '../edit/parts'
import { removeKeepingWires } from '../edit/remove-keeping'
import { describeWireEnd } from '../show/port-names'
import { wireKey } from '../state/wire-key'
import { editorTexts } from '../texts'
import { type CommandContext, defineCommand } from './define-command'

const { titles, refusals, said } = editorTexts.edit

/** Whether a brick is selected, by itself or in a group. */
export const bricksSelected = ({ graph, selection }: CommandContext): boolean | string =>
  partsOf(graph, selection).bricks.size > 0 || editorTexts.refusals.selectSome

const anyEnabled = ({ graph, selection }: CommandContext): boolean => {
  const { bricks } = partsOf(graph, selection)
  return graph.nodes.some(({ id, disabled }) => bricks.has(id) && !disabled)
}

export const toggleDisabled = defineCommand({
  id: 'edit.disable',
  title: titles.disable,
  dynamicTitle: (context) => (anyEnabled(context) ? editorTexts.disable.off : editorTexts.disable.on),
  group: 'Edit',
  keys: 'D',
  menus: ['brick', 'group'],
  when: bricksSelected,
  run: (context) => {
    const { graph, selection, state } = context
    const { bricks } = partsOf(graph, selection)
    const off = anyEnabled(context)
    state.announce(said.disabled(describeSelection(graph, bricks), off))
    return setDisabled(graph, bricks, off)
  },
})

export const insertBrick = defineCommand({
  id: 'edit.insert',
  title: titles.insert,
  group: 'Edit',
  keys: 'I',
  menus: ['wire'],
  when: ({ wires }) => wires.size === 1 || refusals.oneWire,
  run: ({ graph, wires, state }) => {
    const wire = graph.wires.find((one) => wires.has(wireKey(one)))
    const popoverPosition = wire && state.canvas?.wirePopoverPosition(wireKey(wire))
    if (popoverPosition) state.set({ overlay: { kind: 'picker', ...popoverPosition, splice: wire.to } })
  },
})

const oneBrickSelected = ({ graph, selection }: CommandContext): boolean | string =>
  (selection.size === 1 && graph.nodes.some(({ id }) => selection.has(id))) || editorTexts.refusals.selectOne

export const renameBrick = defineCommand({
  id: 'edit.rename-brick',
  title: titles.renameBrick,
  group: 'Edit',
  keys: 'F2',
  menus: ['brick'],
  when: oneBrickSelected,
  run: ({ selection, state }) => state.set({ aside: 'brick', editing: [...selection][0] }),
})

export const addNext = defineCommand({
  id: 'edit.add-next',
  title: titles.addNext,
  group: 'Edit',
  keys: 'A',
  menus: ['brick'],
  when: oneBrickSelected,
  run: ({ selection, state, shell }) => {
    const [node] = selection
    const popoverPosition = node === undefined ? undefined : state.canvas?.nextBrickPopoverPosition(node)
    if (popoverPosition) state.set({ overlay: { kind: 'picker', ...popoverPosition } })
    else shell.refuse(...said.noneFollows)
  },
})

export const removeKeeping = defineCommand({
  id: 'edit.remove-keeping',
  title: titles.removeKeeping,
  group: 'Edit',
  keys: ['Mod+Backspace', 'Mod+Delete'],
  menus: ['brick'],
  danger: true,
  when: bricksSelected,
  run: ({ graph, selection, state, shell }) => {
    const { bricks } = partsOf(graph, selection)
    const edit = removeKeepingWires(graph, bricks, state.compiled.views)
    const texts = editorTexts.removeKeeping
    const joined = texts.joined(describeSelection(graph, bricks), edit.joined.length)
    if (edit.lost.length === 0) state.announce(joined)
    else {
      const lost = texts.lostOnes(edit.lost.map(({ to }) => describeWireEnd(state, to, 'input')))
      state.announce(`${joined} ${lost}`)
      shell.refuse(texts.lost, lost)
    }
    return edit
  },
})
