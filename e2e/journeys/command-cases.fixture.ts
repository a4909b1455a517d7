import { expect, type Page } from '@playwright/test'
import { brick } from './editor.fixture'

/** What a person sees of the editor, as far as commands change it. */
export interface Look {
  /** Bricks, notes and groups by their id. */
  nodes: Record<string, { x: number; y: number; width: number; height: number; selected: boolean; colour: string }>
  wires: number
  selectedWires: number
  /** Title of the window that is open. */
  dialog: string | undefined
  view: string
  theme: string
  /** What has the focus, by its label. */
  focus: string
  toasts: string
  /** The tab of the panel that is open. */
  panel: string
  minimap: boolean
  palette: boolean
  seenBy: string
  /** Bricks with the outcome of a dry run. */
  ran: number
  disabled: number
  pauses: number
  /** What screen readers were told last. */
  said: string
  finding: boolean
  edits: boolean
  inspector: string
}

/** Looks at the editor. */
export const look = (page: Page): Promise<Look> =>
  page.evaluate(() => {
    const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)]
    const text = (selector: string) =>
      all(selector)
        .map(({ innerText }) => innerText)
        .join('|')
    const dialog = document.querySelector<HTMLElement>('[role=dialog]')
    const named = (element: Element | null) => element?.getAttribute('aria-label') ?? element?.tagName ?? ''
    return {
      nodes: Object.fromEntries(
        all('.react-flow__node').map((node) => {
          const [x = 0, y = 0] = (node.style.transform.match(/-?[\d.]+/g) ?? []).map(Number)
          const { offsetWidth: width, offsetHeight: height } = node
          const colour = /part-([a-z]+)/.exec(node.firstElementChild?.className ?? '')?.[1] ?? ''
          return [node.dataset.id ?? '', { x, y, width, height, selected: node.classList.contains('selected'), colour }]
        }),
      ),
      wires: all('.react-flow__edge').length,
      selectedWires: all('.react-flow__edge.selected').length,
      dialog: dialog ? (dialog.querySelector('h2')?.textContent ?? named(dialog)) : undefined,
      view: document.querySelector<HTMLElement>('.react-flow__viewport')?.style.transform ?? '',
      theme: document.documentElement.className + (document.documentElement.dataset.theme ?? ''),
      focus: named(document.activeElement),
      toasts: text('[data-sonner-toast]'),
      panel: text('[role=tab][aria-selected=true]'),
      minimap: document.querySelector('.react-flow__minimap, [data-minimap]') !== null,
      palette: all('nav input[aria-label="Add a brick"]').length > 0,
      seenBy: text('[role=toolbar] [aria-pressed=true]'),
      ran: all('.brick-footer').length,
      disabled: all('.brick[data-disabled]').length,
      pauses: all('.react-flow__node [role=img][aria-label^="Dry runs pause"], .react-flow__node [title] svg.lucide-circle-pause').length,
      said: text('[role=status][aria-live]'),
      finding: document.querySelector('search [role=combobox]') !== null,
      edits: document.querySelector('.react-flow__node textarea, .react-flow__node input') !== null,
      inspector: text('aside h2'),
    }
  })

const ctrl = (key: string) => `Control+${key}`

/** How the editor stands before a command; each begins with an opened workflow. */
export const situations = {
  drawn: async () => {},
  brick: async (page: Page) => {
    await brick(page, 'Median').click({ position: { x: 60, y: 20 } })
    await expect(brick(page, 'Median')).toHaveClass(/selected/)
  },
  deviation: async (page: Page) => {
    await brick(page, 'Deviation').click({ position: { x: 60, y: 20 } })
    await expect(brick(page, 'Deviation')).toHaveClass(/selected/)
  },
  two: async (page: Page) => {
    await situations.brick(page)
    for (const key of ['Shift+ArrowDown', 'Shift+ArrowRight']) await page.keyboard.press(key)
    await brick(page, 'Deviation').click({ position: { x: 60, y: 20 }, modifiers: ['Shift'] })
    await expect(brick(page, 'Deviation')).toHaveClass(/selected/)
  },
  three: async (page: Page) => {
    await situations.two(page)
    await brick(page, 'Feed write').click({ position: { x: 60, y: 20 }, modifiers: ['Shift'] })
    await expect(brick(page, 'Feed write')).toHaveClass(/selected/)
  },
  wire: async (page: Page) => {
    await page.locator('.react-flow__edge[aria-label^="Wire from Median"]').dispatchEvent('click')
    await expect(page.locator('.react-flow__edge.selected')).toHaveCount(1)
  },
  zoomed: async (page: Page) => {
    // The next step is taken from where the last one has come to.
    await page.keyboard.press('1')
    await expect(page.getByText(/100\s%/)).toBeVisible()
    await page.keyboard.press('Control+Equal')
    await expect(page.getByText(/125\s%/)).toBeVisible()
  },
  moved: async (page: Page) => {
    await situations.brick(page)
    await page.keyboard.press('ArrowDown')
  },
  undone: async (page: Page) => {
    await situations.moved(page)
    await page.keyboard.press(ctrl('z'))
  },
  copied: async (page: Page) => {
    await situations.brick(page)
    await page.keyboard.press(ctrl('c'))
  },
  note: async (page: Page) => {
    await page.keyboard.press('n')
    await expect(page.locator('.react-flow__node textarea')).toBeFocused()
    await page.keyboard.type('Why this?')
    await page.keyboard.press('Escape')
    await expect(page.locator('.react-flow__node textarea')).toHaveCount(0)
  },
  group: async (page: Page) => {
    await situations.two(page)
    await page.keyboard.press(ctrl('g'))
    await page.keyboard.press('Escape')
    await expect(page.locator('.react-flow__node[data-id^="group:"].selected')).toHaveCount(1)
  },
  broken: async (page: Page) => {
    await situations.wire(page)
    await page.keyboard.press('Delete')
    await expect(page.getByText(/\d problem/).first()).toBeVisible()
  },
  ran: async (page: Page) => {
    await situations.deviation(page)
    await page.keyboard.press(ctrl('Enter'))
    await expect(page.getByText('Agreed on').first()).toBeVisible({ timeout: 60_000 })
  },
  paused: async (page: Page) => {
    await situations.deviation(page)
    await page.keyboard.press('b')
    await page.keyboard.press(ctrl('Enter'))
    await expect(page.getByText(/paused/i).first()).toBeVisible({ timeout: 60_000 })
  },
  inspecting: async (page: Page) => {
    await situations.deviation(page)
    await page.keyboard.press('Enter')
    await expect(page.locator('aside :focus')).toHaveCount(1)
  },
} satisfies Record<string, (page: Page) => Promise<void>>

/** From where a command starts, and what tells that it worked. */
export interface Walk {
  from: keyof typeof situations
  works: (after: Look, before: Look) => boolean
  /** It ends in a download. */
  downloads?: true
  /** It is held back on purpose here; the reason is shown instead. */
  refused?: RegExp
}

const count = ({ nodes }: Look, prefix = ''): number => Object.keys(nodes).filter((id) => id.startsWith(prefix)).length
const chosen = ({ nodes }: Look): string[] => Object.keys(nodes).filter((id) => nodes[id]?.selected)
const opens =
  (title: RegExp): Walk['works'] =>
  (after) =>
    title.test(after.dialog ?? '')
const changesView: Walk['works'] = (after, before) => after.view !== before.view
const selects: Walk['works'] = (after, before) => chosen(after).join() !== chosen(before).join() && chosen(after).length === 1
const moves =
  (x: number, y: number): Walk['works'] =>
  (after, before) =>
    Math.sign((after.nodes.agree?.x ?? 0) - (before.nodes.agree?.x ?? 0)) === x &&
    Math.sign((after.nodes.agree?.y ?? 0) - (before.nodes.agree?.y ?? 0)) === y
const arranges: Walk['works'] = (after, before) =>
  Object.keys(after.nodes).some((id) => after.nodes[id]?.x !== before.nodes[id]?.x || after.nodes[id]?.y !== before.nodes[id]?.y)
const resizes =
  (side: 'width' | 'height', sign: number): Walk['works'] =>
  (after, before) =>
    Object.keys(after.nodes).some((id) => Math.sign((after.nodes[id]?.[side] ?? 0) - (before.nodes[id]?.[side] ?? 0)) === sign)
const colours =
  (colour: string): Walk['works'] =>
  (after) =>
    Object.values(after.nodes).some((node) => node.colour === colour)

/** Every command by its id. */
export const walks: Readonly<Record<string, Walk>> = {
  'workflow.dry-run': { from: 'drawn', works: (after) => after.ran > 0 },
  'dry-run.stop': { from: 'drawn', works: () => true, refused: /under way/i },
  'workflow.end-dry-run': { from: 'ran', works: (after, before) => before.ran > 0 && after.ran === 0 },
  'dry-run.pause': { from: 'brick', works: (after, before) => after.pauses === before.pauses + 1 },
  'dry-run.step': { from: 'paused', works: (after) => after.ran > 0 },
  'dry-run.continue': { from: 'paused', works: (after) => after.ran > 0 },
  'dry-run.to': { from: 'deviation', works: (after) => after.ran > 0 },
  'dry-run.from': { from: 'ran', works: (after) => after.ran > 0 },
  'data.pin': { from: 'ran', works: (after) => after.said.includes('Output pinned.') },
  'dry-run.leave-recording': { from: 'drawn', works: () => true, refused: /recording|past run/i },
  'workflow.deploy': { from: 'drawn', works: opens(/deploy/i) },
  'workflow.save': { from: 'moved', works: () => true },
  'workflow.versions': { from: 'moved', works: opens(/versions/i) },
  'workflow.name-version': { from: 'moved', works: opens(/version/i) },
  'workflow.rename': { from: 'drawn', works: opens(/rename/i) },
  'workflow.share': { from: 'drawn', works: opens(/share/i) },
  'workflow.export': { from: 'drawn', works: () => true, downloads: true },
  'workflow.import': { from: 'drawn', works: opens(/import/i) },
  'edit.add': { from: 'drawn', works: (after) => after.focus === 'Add a brick' },
  'edit.undo': { from: 'moved', works: moves(0, -1) },
  'edit.redo': { from: 'undone', works: moves(0, 1) },
  'edit.cut': { from: 'brick', works: (after, before) => count(after) === count(before) - 1 },
  'edit.copy': { from: 'brick', works: () => true },
  'edit.paste': { from: 'copied', works: (after, before) => count(after) === count(before) + 1 },
  'edit.duplicate': { from: 'brick', works: (after, before) => count(after) === count(before) + 1 },
  'edit.select-all': { from: 'drawn', works: (after) => chosen(after).length === count(after) && count(after) > 1 },
  'edit.select-none': { from: 'brick', works: (after) => chosen(after).length === 0 },
  'edit.delete': { from: 'brick', works: (after, before) => count(after) === count(before) - 1 },
  'edit.add-note': { from: 'drawn', works: (after) => count(after, 'note:') === 1 && after.edits },
  'edit.edit-part': { from: 'note', works: (after) => after.edits },
  'edit.group': { from: 'two', works: (after) => count(after, 'group:') === 1 },
  'edit.ungroup': { from: 'group', works: (after) => count(after, 'group:') === 0 },
  'edit.fold-group': { from: 'group', works: (after, before) => count(after) < count(before) },
  'edit.colour-grey': { from: 'note', works: colours('grey') },
  'edit.colour-blue': { from: 'note', works: colours('blue') },
  'edit.colour-green': { from: 'note', works: colours('green') },
  'edit.colour-amber': { from: 'note', works: colours('amber') },
  'edit.colour-red': { from: 'note', works: colours('red') },
  'edit.colour-violet': { from: 'note', works: colours('violet') },
  'edit.note-wider': { from: 'note', works: resizes('width', 1) },
  'edit.note-narrower': { from: 'note', works: resizes('width', -1) },
  'edit.note-taller': { from: 'note', works: resizes('height', 1) },
  'edit.note-shorter': { from: 'note', works: resizes('height', -1) },
  'edit.align-left': { from: 'two', works: (after) => after.nodes.agree?.x === after.nodes.deviation?.x },
  'edit.align-right': {
    from: 'two',
    works: ({ nodes: { agree, deviation } }) =>
      agree !== undefined && agree.x + agree.width === (deviation?.x ?? 0) + (deviation?.width ?? 0),
  },
  'edit.align-top': { from: 'two', works: (after) => after.nodes.agree?.y === after.nodes.deviation?.y },
  'edit.align-bottom': { from: 'two', works: arranges },
  'edit.align-centre': { from: 'two', works: arranges },
  'edit.align-middle': { from: 'two', works: arranges },
  'edit.distribute-x': { from: 'three', works: arranges },
  'edit.distribute-y': { from: 'three', works: arranges },
  'edit.space': { from: 'three', works: arranges },
  'edit.disable': { from: 'brick', works: (after) => after.disabled === 1 },
  'edit.add-next': { from: 'brick', works: opens(/brick/i) },
  'edit.insert': { from: 'wire', works: opens(/brick/i) },
  'edit.remove-keeping': {
    from: 'deviation',
    works: (after, before) => count(after) === count(before) - 1 && after.wires >= before.wires - 2,
  },
  'edit.connect': { from: 'brick', works: opens(/connect/i) },
  'edit.remove-wires': { from: 'brick', works: (after, before) => after.wires === before.wires - 2 && count(after) === count(before) },
  'edit.nudge-left': { from: 'brick', works: moves(-1, 0) },
  'edit.nudge-right': { from: 'brick', works: moves(1, 0) },
  'edit.nudge-up': { from: 'brick', works: moves(0, -1) },
  'edit.nudge-down': { from: 'brick', works: moves(0, 1) },
  'edit.nudge-far-left': { from: 'brick', works: moves(-1, 0) },
  'edit.nudge-far-right': { from: 'brick', works: moves(1, 0) },
  'edit.nudge-far-up': { from: 'brick', works: moves(0, -1) },
  'edit.nudge-far-down': { from: 'brick', works: moves(0, 1) },
  'view.find': { from: 'drawn', works: (after) => after.finding },
  'dry-run.next-worker': { from: 'ran', works: (after, before) => after.seenBy !== before.seenBy },
  'dry-run.previous-worker': { from: 'ran', works: (after, before) => after.seenBy !== before.seenBy },
  'view.inspect': { from: 'brick', works: (after, before) => after.focus !== before.focus },
  'view.canvas': { from: 'inspecting', works: (after) => /^Deviation|canvas/i.test(after.focus) },
  'view.downstream': { from: 'brick', works: selects },
  'view.upstream': { from: 'brick', works: selects },
  'view.previous': { from: 'deviation', works: () => true },
  'view.next': { from: 'deviation', works: () => true },
  'view.next-problem': { from: 'broken', works: (after) => chosen(after).length === 1 },
  'view.fit': { from: 'zoomed', works: changesView },
  'view.zoom-selection': { from: 'brick', works: changesView },
  'view.actual-size': { from: 'drawn', works: (after) => /scale\(1\)/.test(after.view) },
  'view.zoom-in': { from: 'drawn', works: changesView },
  'view.zoom-out': { from: 'drawn', works: changesView },
  'view.tidy': { from: 'two', works: arranges },
  'view.problems': { from: 'broken', works: (after) => /Problems/.test(after.panel) },
  'view.palette': { from: 'drawn', works: (after, before) => after.palette !== before.palette },
  'view.minimap': { from: 'drawn', works: (after, before) => after.minimap !== before.minimap },
  'view.theme': { from: 'drawn', works: (after, before) => after.theme !== before.theme },
  'help.commands': { from: 'drawn', works: opens(/command/i) },
  'help.keys': { from: 'drawn', works: opens(/shortcut/i) },
  'help.tour': { from: 'drawn', works: () => true },
}
