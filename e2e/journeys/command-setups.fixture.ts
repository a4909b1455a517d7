import { expect, type Page } from '@playwright/test'
import { brick } from './editor.fixture'

/** The visible state of the editor that commands can change. */
export interface EditorSnapshot {
  /** Bricks, notes and groups by their id. */
  nodes: Record<string, { x: number; y: number; width: number; height: number; selected: boolean; colour: string }>
  wires: number
  selectedWires: number
  /** Title of the window that is open. */
  dialog: string | undefined
  view: string
  theme: string
  /** The label of the focused element. */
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
  /** The latest announcement for screen readers. */
  said: string
  finding: boolean
  guide: boolean
  edits: boolean
  inspector: string
  canUndo: boolean
}

/** Reads the editor's visible state from the DOM. */
export const takeSnapshot = (page: Page): Promise<EditorSnapshot> =>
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
      pauses: all('.react-flow__node [role=img][aria-label^="Breakpoint"]').length,
      said: text('[role=status][aria-live]'),
      finding: document.querySelector('search [role=combobox]') !== null,
      guide: document.querySelector('section[aria-label="Guide"]') !== null,
      edits: document.querySelector('.react-flow__node textarea, .react-flow__node input') !== null,
      inspector: text('aside h2'),
      canUndo: document.querySelector('button[aria-label=Undo]:not([aria-disabled=true])') !== null,
    }
  })

const ctrl = (key: string) => `Control+${key}`

/** Steps that prepare the editor for a command. Each starts from the unchanged demo workflow. */
export const setups = {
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
    await setups.brick(page)
    for (const key of ['Shift+ArrowDown', 'Shift+ArrowRight']) await page.keyboard.press(key)
    await brick(page, 'Deviation').click({ position: { x: 60, y: 20 }, modifiers: ['Shift'] })
    await expect(brick(page, 'Deviation')).toHaveClass(/selected/)
  },
  three: async (page: Page) => {
    await setups.two(page)
    await brick(page, 'Feed write').click({ position: { x: 60, y: 20 }, modifiers: ['Shift'] })
    await expect(brick(page, 'Feed write')).toHaveClass(/selected/)
  },
  wire: async (page: Page) => {
    await page.locator('.react-flow__edge[aria-label^="Wire from Median"]').dispatchEvent('click')
    await expect(page.locator('.react-flow__edge.selected')).toHaveCount(1)
  },
  zoomed: async (page: Page) => {
    // Each zoom step starts from the current zoom, so the previous one has to finish first.
    await page.keyboard.press('1')
    await expect(page.getByText(/100\s%/)).toBeVisible()
    await page.keyboard.press('Control+Equal')
    await expect(page.getByText(/125\s%/)).toBeVisible()
  },
  moved: async (page: Page) => {
    await setups.brick(page)
    await page.keyboard.press('ArrowDown')
  },
  undone: async (page: Page) => {
    await setups.moved(page)
    await page.keyboard.press(ctrl('z'))
  },
  copied: async (page: Page) => {
    await setups.brick(page)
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
    await setups.two(page)
    await page.keyboard.press(ctrl('g'))
    await page.keyboard.press('Escape')
    await expect(page.locator('.react-flow__node[data-id^="group:"].selected')).toHaveCount(1)
  },
  broken: async (page: Page) => {
    await setups.wire(page)
    await page.keyboard.press('Delete')
    await expect(page.getByRole('button', { name: /^Next, in / })).toBeVisible()
  },
  ran: async (page: Page) => {
    await setups.deviation(page)
    await page.keyboard.press(ctrl('Enter'))
    await expect(page.getByText('Agreed on').first()).toBeVisible()
  },
  paused: async (page: Page) => {
    await setups.deviation(page)
    await page.keyboard.press('b')
    await page.keyboard.press(ctrl('Enter'))
    await expect(page.getByText(/paused/i).first()).toBeVisible()
  },
  inspecting: async (page: Page) => {
    await setups.deviation(page)
    await page.keyboard.press('Enter')
    await expect(page.locator('aside :focus')).toHaveCount(1)
  },
} satisfies Record<string, (page: Page) => Promise<void>>
