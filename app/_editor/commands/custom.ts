import { findDefinition, type GraphNode } from '@/engine/core'
import { loadCode } from '../../_ui/load-code'
import { editorTexts } from '../texts'
import { bricksSelected } from './bricks'
import { type CommandContext, defineCommand } from './define-command'

const texts = editorTexts.custom

const selectedInstance = ({ graph, selection }: CommandContext): GraphNode | undefined =>
  graph.nodes.find((node) => selection.size === 1 && selection.has(node.id) && findDefinition(graph.meta.definitions, node))

const instanceSelected = (context: CommandContext): boolean | string => selectedInstance(context) !== undefined || texts.selectOne

export const saveAsBrick = defineCommand({
  id: 'custom.save',
  title: texts.save,
  group: 'Edit',
  menus: ['brick', 'group'],
  when: (context) => !context.state.readOnly && bricksSelected(context),
  run: ({ state }) => state.set({ overlay: { kind: 'custom-save' } }),
})

export const openCustomBrick = defineCommand({
  id: 'custom.open',
  title: texts.open,
  group: 'Edit',
  menus: ['brick'],
  when: instanceSelected,
  run: (context) => {
    const node = selectedInstance(context)
    if (node) context.state.set({ overlay: { kind: 'custom-inside', node: node.id } })
  },
})

export const unpack = defineCommand({
  id: 'custom.unpack',
  title: texts.unpack,
  group: 'Edit',
  menus: ['brick'],
  when: (context) => !context.state.readOnly && instanceSelected(context),
  run: async (context) => {
    const node = selectedInstance(context)
    if (node) (await loadCode(() => import('../custom/save/unpack-instance'))).unpackInstance(context, node.id)
  },
})
