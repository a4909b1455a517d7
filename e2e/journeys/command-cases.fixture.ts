import type { EditorSnapshot, setups } from './command-setups.fixture'

/** How to test a command: its setup, and a predicate that shows its effect. */
export interface CommandCase {
  from: keyof typeof setups
  works: (after: EditorSnapshot, before: EditorSnapshot) => boolean
  /** The command only changes the graph or the selection, so `e2e/command-variants.test.ts` tests it on the editor's store. */
  variant?: true
  /** The command starts a download. */
  downloads?: true
  /** The command starts something that snapshots do not show and Escape does not end, so the next case reloads the editor. */
  needsReload?: true
  /** The command is disabled in this setup, and this reason is shown. */
  refused?: RegExp
}

const count = ({ nodes }: EditorSnapshot, prefix = ''): number => Object.keys(nodes).filter((id) => id.startsWith(prefix)).length
const selectedIds = ({ nodes }: EditorSnapshot): string[] => Object.keys(nodes).filter((id) => nodes[id]?.selected)
const opens =
  (title: RegExp): CommandCase['works'] =>
  (after) =>
    title.test(after.dialog ?? '')
const changesView: CommandCase['works'] = (after, before) => after.view !== before.view
const selects: CommandCase['works'] = (after, before) =>
  selectedIds(after).join() !== selectedIds(before).join() && selectedIds(after).length === 1
const moves =
  (x: number, y: number): CommandCase['works'] =>
  (after, before) =>
    Math.sign((after.nodes.agree?.x ?? 0) - (before.nodes.agree?.x ?? 0)) === x &&
    Math.sign((after.nodes.agree?.y ?? 0) - (before.nodes.agree?.y ?? 0)) === y
const arranges: CommandCase['works'] = (after, before) =>
  Object.keys(after.nodes).some((id) => after.nodes[id]?.x !== before.nodes[id]?.x || after.nodes[id]?.y !== before.nodes[id]?.y)
const resizes =
  (side: 'width' | 'height', sign: number): CommandCase['works'] =>
  (after, before) =>
    Object.keys(after.nodes).some((id) => Math.sign((after.nodes[id]?.[side] ?? 0) - (before.nodes[id]?.[side] ?? 0)) === sign)
const colours =
  (colour: string): CommandCase['works'] =>
  (after) =>
    Object.values(after.nodes).some((node) => node.colour === colour)

/** The test case of every command, by the command's id. */
export const commandCases: Readonly<Record<string, CommandCase>> = {
  'workflow.dry-run': { from: 'drawn', works: (after) => after.ran > 0 },
  'dry-run.sample': { from: 'drawn', works: (after) => after.ran > 0 && after.said.includes('Sample data.') },
  'dry-run.repeat': { from: 'drawn', works: (after) => after.ran > 0 },
  'dry-run.stop': { from: 'drawn', works: () => true, refused: /No dry run is in progress/ },
  'workflow.end-dry-run': { from: 'ran', works: (after, before) => before.ran > 0 && after.ran === 0 },
  'dry-run.pause': { from: 'brick', works: (after, before) => after.pauses === before.pauses + 1 },
  'dry-run.step': { from: 'paused', works: (after) => after.ran > 0 },
  'dry-run.continue': { from: 'paused', works: (after) => after.ran > 0 },
  'dry-run.to': { from: 'deviation', works: (after) => after.ran > 0 },
  'dry-run.from': { from: 'ran', works: (after) => after.ran > 0 },
  'data.pin': { from: 'ran', works: (after) => after.said.includes('Output pinned.') },
  'dry-run.leave-recording': { from: 'drawn', works: () => true, refused: /No run is being replayed/ },
  'workflow.backtest': { from: 'drawn', works: opens(/^Backtest/) },
  'workflow.stress-test': { from: 'drawn', works: opens(/stress test/i) },
  'workflow.deploy': { from: 'drawn', works: opens(/deploy/i) },
  'workflow.save': { from: 'moved', works: () => true },
  'workflow.versions': { from: 'moved', works: opens(/versions/i) },
  'workflow.name-version': { from: 'moved', works: opens(/version/i) },
  'workflow.rename': { from: 'drawn', works: opens(/rename/i) },
  'workflow.share': { from: 'drawn', works: opens(/share/i) },
  'workflow.export': { from: 'drawn', works: () => true, downloads: true },
  'workflow.publish': { from: 'drawn', works: opens(/add to templates/i) },
  'workflow.copy-typescript': { from: 'drawn', works: (after) => after.toasts.includes('Copied as TypeScript') },
  'custom.save': { from: 'two', works: opens(/save as brick/i) },
  'custom.open': { from: 'brick', works: () => true, refused: /Select one custom brick first/ },
  'custom.unpack': { from: 'brick', works: () => true, refused: /Select one custom brick first/ },
  'workflow.import': { from: 'drawn', works: opens(/import/i) },
  'edit.add': { from: 'drawn', works: (after) => after.focus === 'Add a brick' },
  'edit.undo': { from: 'moved', works: moves(0, -1) },
  'edit.redo': { from: 'undone', works: moves(0, 1) },
  'edit.cut': { from: 'brick', works: (after, before) => count(after) === count(before) - 1 },
  'edit.copy': { from: 'brick', works: () => true },
  'edit.paste': { from: 'copied', works: (after, before) => count(after) === count(before) + 1 },
  'edit.duplicate': { from: 'brick', variant: true, works: (after, before) => count(after) === count(before) + 1 },
  'edit.select-all': { from: 'drawn', variant: true, works: (after) => selectedIds(after).length === count(after) && count(after) > 1 },
  'edit.select-none': { from: 'brick', works: (after) => selectedIds(after).length === 0 },
  'edit.delete': { from: 'brick', works: (after, before) => count(after) === count(before) - 1 },
  'edit.add-note': { from: 'drawn', works: (after) => count(after, 'note:') === 1 && after.edits },
  'edit.edit-part': { from: 'note', works: (after) => after.edits },
  'edit.group': { from: 'two', works: (after) => count(after, 'group:') === 1 },
  'edit.ungroup': { from: 'group', works: (after) => count(after, 'group:') === 0 },
  'edit.fold-group': { from: 'group', works: (after, before) => count(after) < count(before) },
  'edit.colour-grey': { from: 'note', variant: true, works: colours('grey') },
  'edit.colour-blue': { from: 'note', variant: true, works: colours('blue') },
  'edit.colour-green': { from: 'note', variant: true, works: colours('green') },
  'edit.colour-amber': { from: 'note', variant: true, works: colours('amber') },
  'edit.colour-red': { from: 'note', variant: true, works: colours('red') },
  'edit.colour-violet': { from: 'note', variant: true, works: colours('violet') },
  'edit.note-wider': { from: 'note', variant: true, works: resizes('width', 1) },
  'edit.note-narrower': { from: 'note', variant: true, works: resizes('width', -1) },
  'edit.note-taller': { from: 'note', variant: true, works: resizes('height', 1) },
  'edit.note-shorter': { from: 'note', variant: true, works: resizes('height', -1) },
  'edit.align-left': { from: 'two', works: (after) => after.nodes.agree?.x === after.nodes.deviation?.x },
  'edit.align-right': {
    from: 'two',
    variant: true,
    works: ({ nodes: { agree, deviation } }) =>
      agree !== undefined && agree.x + agree.width === (deviation?.x ?? 0) + (deviation?.width ?? 0),
  },
  'edit.align-top': { from: 'two', variant: true, works: (after) => after.nodes.agree?.y === after.nodes.deviation?.y },
  'edit.align-bottom': { from: 'two', variant: true, works: arranges },
  'edit.align-centre': { from: 'two', variant: true, works: arranges },
  'edit.align-middle': { from: 'two', variant: true, works: arranges },
  'edit.distribute-x': { from: 'three', works: arranges },
  'edit.distribute-y': { from: 'three', variant: true, works: arranges },
  'edit.space': { from: 'three', variant: true, works: arranges },
  'edit.disable': { from: 'brick', works: (after) => after.disabled === 1 },
  'edit.add-next': { from: 'brick', works: opens(/brick/i) },
  'edit.insert': { from: 'wire', works: opens(/brick/i) },
  'edit.remove-keeping': {
    from: 'deviation',
    variant: true,
    works: (after, before) => count(after) === count(before) - 1 && after.wires >= before.wires - 2,
  },
  'edit.connect': { from: 'brick', works: opens(/connect/i) },
  'edit.remove-wires': {
    from: 'brick',
    variant: true,
    works: (after, before) => after.wires === before.wires - 2 && count(after) === count(before),
  },
  'edit.nudge-left': { from: 'brick', variant: true, works: moves(-1, 0) },
  'edit.nudge-right': { from: 'brick', variant: true, works: moves(1, 0) },
  'edit.nudge-up': { from: 'brick', variant: true, works: moves(0, -1) },
  'edit.nudge-down': { from: 'brick', variant: true, works: moves(0, 1) },
  'edit.nudge-far-left': { from: 'brick', variant: true, works: moves(-1, 0) },
  'edit.nudge-far-right': { from: 'brick', variant: true, works: moves(1, 0) },
  'edit.nudge-far-up': { from: 'brick', variant: true, works: moves(0, -1) },
  'edit.nudge-far-down': { from: 'brick', variant: true, works: moves(0, 1) },
  'view.find': { from: 'drawn', works: (after) => after.finding },
  'dry-run.next-worker': { from: 'ran', works: (after, before) => after.seenBy !== before.seenBy },
  'dry-run.previous-worker': { from: 'ran', works: (after, before) => after.seenBy !== before.seenBy },
  'edit.rename-brick': { from: 'brick', works: (after) => after.focus.includes('Name of the brick') },
  'view.inspect': { from: 'brick', works: (after, before) => after.focus !== before.focus },
  'view.canvas': { from: 'inspecting', works: (after) => /^Deviation|canvas/i.test(after.focus) },
  'view.downstream': { from: 'brick', works: selects },
  'view.upstream': { from: 'brick', works: selects },
  'view.previous': { from: 'deviation', works: () => true },
  'view.next': { from: 'deviation', works: () => true },
  'view.next-problem': { from: 'broken', works: (after) => selectedIds(after).length === 1 },
  'view.fit': { from: 'zoomed', works: changesView },
  'view.zoom-selection': { from: 'brick', works: changesView },
  'view.actual-size': { from: 'drawn', works: (after) => /scale\(1\)/.test(after.view) },
  'view.zoom-in': { from: 'drawn', works: changesView },
  'view.zoom-out': { from: 'drawn', works: changesView },
  'view.tidy': { from: 'two', works: arranges },
  'view.problems': { from: 'broken', works: (after) => after.panel === 'To do' },
  'view.palette': { from: 'drawn', works: (after, before) => after.palette !== before.palette },
  'view.minimap': { from: 'drawn', works: (after, before) => after.minimap !== before.minimap },
  'view.theme': { from: 'drawn', works: (after, before) => after.theme !== before.theme },
  'help.commands': { from: 'drawn', works: opens(/command/i) },
  'help.keys': { from: 'drawn', works: opens(/shortcut/i) },
  'help.guide': { needsReload: true, from: 'drawn', works: (after, before) => after.guide && !before.guide },
  'help.tour': { needsReload: true, from: 'drawn', works: () => true },
}
