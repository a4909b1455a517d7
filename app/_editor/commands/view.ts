import { loadCode } from '../../_ui/load-code'
import { showsMinimap } from '../canvas/shows-minimap'
import { moveParts } from '../edit/layout/move-parts'
import { groupIdOf, noteIdOf } from '../edit/parts'
import { describeBrickInGraph } from '../find/describe-brick'
import { type Way, walk } from '../find/walk'
import { editorTexts } from '../texts'
import { type CommandContext, defineCommand } from './define-command'

const texts = editorTexts.view

const hasBricks = ({ graph }: CommandContext): boolean | string => graph.nodes.length > 0 || editorTexts.refusals.noBrick
const oneSelected = ({ selection }: CommandContext): boolean | string => selection.size === 1 || editorTexts.refusals.selectOne

export const find = defineCommand({
  id: 'view.find',
  title: editorTexts.findCommand,
  group: 'View',
  keys: 'Mod+F',
  inFields: true,
  menus: ['canvas'],
  when: hasBricks,
  run: ({ state, shell }) => {
    state.set({ find: state.find ?? { query: '', ids: new Set(), current: undefined } })
    shell.focusFind()
  },
})

export const fit = defineCommand({
  id: 'view.fit',
  title: editorTexts.zoom.fit,
  group: 'View',
  keys: 'F',
  menus: ['canvas'],
  run: ({ state }) => state.canvas?.fit(),
})

export const zoomToSelection = defineCommand({
  id: 'view.zoom-selection',
  title: texts.toSelection,
  group: 'View',
  keys: 'Z',
  menus: ['brick', 'group'],
  when: ({ selection }) => selection.size > 0 || editorTexts.refusals.selectSome,
  run: ({ state, selection }) => state.canvas?.fit([...selection]),
})

export const actualSize = defineCommand({
  id: 'view.actual-size',
  title: editorTexts.zoom.reset,
  group: 'View',
  keys: '1',
  run: ({ state }) => state.canvas?.zoomTo(1),
})

export const zoomIn = defineCommand({
  id: 'view.zoom-in',
  title: editorTexts.zoom.in,
  group: 'View',
  keys: ['Mod+=', 'Plus'],
  run: ({ state }) => state.canvas?.zoomBy(1.25),
})

export const zoomOut = defineCommand({
  id: 'view.zoom-out',
  title: editorTexts.zoom.out,
  group: 'View',
  keys: ['Mod+-', '-'],
  run: ({ state }) => state.canvas?.zoomBy(0.8),
})

const step = (way: Way, keys: string) =>
  defineCommand({
    id: `view.${way}`,
    title: texts.steps[way],
    group: 'View',
    keys,
    when: hasBricks,
    run: ({ graph, selection, state }) => {
      const [from] = selection
      const to = walk(graph, from, way)
      if (to === undefined) return state.announce(editorTexts.say.end[way])
      state.set({ aside: 'brick' })
      state.canvas?.focus(to)
      state.select([to])
      state.announce(describeBrickInGraph(graph, state.catalogue, state.compiled, to))
    },
  })

export const steps = [step('downstream', 'Mod+Right'), step('upstream', 'Mod+Left'), step('previous', 'Mod+Up'), step('next', 'Mod+Down')]

export const nextProblem = defineCommand({
  id: 'view.next-problem',
  title: texts.nextProblem,
  group: 'View',
  keys: 'Shift+P',
  when: ({ state }) => state.compiled.problems.some(({ node }) => node !== undefined) || editorTexts.refusals.noProblem,
  run: ({ state, selection }) => {
    const places = state.compiled.problems.filter(({ node }) => node !== undefined)
    const at = places.findIndex(({ node }) => node !== undefined && selection.has(node))
    // A brick with several problems is visited once.
    const currentNode = places[at]?.node
    const rotated = [...places.slice(at + 1), ...places.slice(0, at + 1)]
    const next = rotated.find(({ node }) => node !== currentNode) ?? rotated[0]
    if (next?.node === undefined) return
    state.set({ aside: 'brick' })
    state.canvas?.focus(next.node)
    state.select([next.node])
    state.announce(next.message)
  },
})

export const tidy = defineCommand({
  id: 'view.tidy',
  title: editorTexts.zoom.tidy,
  group: 'View',
  keys: 'L',
  menus: ['canvas'],
  when: ({ graph }) => graph.nodes.length > 1 || texts.nothingToTidy,
  run: async ({ state, shell }) => {
    const { arrange } = await loadCode(() => import('../tidy/arrange'))
    const places = await arrange(state.history.present, state)
    // The graph may have been edited during the layout, so only bricks that still exist are moved.
    state.commit((now) => moveParts(now, places))
    requestAnimationFrame(() => state.canvas?.fit())
    shell.say(...texts.tidied)
  },
})

export const inspect = defineCommand({
  id: 'view.inspect',
  title: texts.inspect,
  group: 'View',
  keys: 'Enter',
  menus: ['brick'],
  when: oneSelected,
  run: ({ state, shell, selection }) => {
    const [only = ''] = selection
    if (noteIdOf(only) ?? groupIdOf(only)) return state.set({ editing: only })
    state.set({ aside: 'brick' })
    shell.focusInspector()
  },
})

export const toCanvas = defineCommand({
  id: 'view.canvas',
  title: texts.toCanvas,
  group: 'View',
  keys: 'Escape',
  // This shortcut is handled only outside the canvas, where Escape has no other meaning.
  native: true,
  run: ({ state }) => state.canvas?.focusCanvas(),
})

export const problems = defineCommand({
  id: 'view.problems',
  title: editorTexts.panel.problems,
  group: 'View',
  keys: 'P',
  run: ({ state }) => state.set({ panel: state.panel === 'problems' ? undefined : 'problems' }),
})

export const togglePalette = defineCommand({
  id: 'view.palette',
  title: texts.palette,
  group: 'View',
  keys: '[',
  run: ({ state }) => state.set({ palette: state.palette === 'open' ? 'rail' : 'open' }),
})

export const toggleMinimap = defineCommand({
  id: 'view.minimap',
  title: texts.minimap,
  group: 'View',
  keys: 'M',
  menus: ['canvas'],
  run: ({ state }) => {
    const wasShown = showsMinimap(state)
    state.set({ minimap: !wasShown })
    state.announce(wasShown ? editorTexts.minimap.hidden : editorTexts.minimap.shown)
  },
})

export const toggleTheme = defineCommand({
  id: 'view.theme',
  title: texts.theme,
  group: 'View',
  keys: 'Shift+Alt+T',
  run: ({ shell }) => shell.toggleTheme(),
})
