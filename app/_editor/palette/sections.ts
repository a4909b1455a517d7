import type { Brick, BrickKind } from '@/bricks/kit'
import { rankBrick, rankedBy } from '@/bricks/kit/rank-bricks'
import { loadedPresets } from '../state/lazy-compiler'
import { editorTexts } from '../texts'

/** A section of the palette. */
export interface Section {
  id: string
  title: string
  /** How to choose among the section’s bricks. */
  advice?: string
  bricks: Brick[]
}

const { sections: titles } = editorTexts.palette
const ORDER: readonly { id: string; title: string; kinds: readonly BrickKind[] }[] = [
  { id: 'trigger', title: titles.trigger, kinds: ['trigger'] },
  { id: 'observe', title: titles.observe, kinds: ['observe'] },
  { id: 'transform', title: titles.transform, kinds: ['transform'] },
  { id: 'agree', title: titles.agree, kinds: ['agree'] },
  { id: 'flow', title: titles.flow, kinds: ['state', 'flow'] },
  { id: 'settle', title: titles.settle, kinds: ['settle', 'effect'] },
]

const ranked = (bricks: readonly Brick[], search: string) =>
  rankedBy(bricks, (brick) => (loadedPresets()?.rankWithPresets ?? rankBrick)(brick, search))

/** Sorts the sections for a search, so that the one with the best match comes first. */
export function sortByBestMatch(sections: readonly Section[], search: string): readonly Section[] {
  const best = search.trim() === '' ? undefined : bestMatch(sections, search)
  const hasBest = ({ bricks }: Section) => best !== undefined && bricks.includes(best)
  return best ? [...sections.filter(hasBest), ...sections.filter((section) => !hasBest(section))] : sections
}

/** The newest version of each brick that matches a search, the best match first in each section, sections in the order of a workflow. */
export function sectionsOf(bricks: readonly Brick[], search = ''): Section[] {
  const byTitle = newestOf(bricks).sort((a, b) => a.title.localeCompare(b.title))
  const found = ranked(byTitle, search)
  return ORDER.map(({ id, title, kinds }) => ({ id, title, bricks: found.filter(({ kind }) => kinds.includes(kind)) })).filter(
    (section) => section.bricks.length > 0,
  )
}

const COMMON = [
  ...['interval', 'cron', 'webhook', 'chain-event'],
  ...['sources', 'price-oracle', 'http-fetch', 'evm-read'],
  ...['json-select', 'formula', 'median', 'condition', 'deviation'],
  ...['feed-write', 'contract-write', 'notify'],
]

/** Narrows the sections to the bricks that the palette opens on. */
export const commonSections = (sections: readonly Section[]): Section[] =>
  sections.map((section) => ({ ...section, bricks: section.bricks.filter(({ id }) => COMMON.includes(id)) }))

/** The best match for a search across all sections. On a tie, the earlier section wins. */
export function bestMatch(sections: readonly Section[], search: string): Brick | undefined {
  const listed = sections.flatMap((section) => section.bricks)
  return ranked(listed, search)[0]
}

function newestOf(bricks: readonly Brick[]): Brick[] {
  const newest = new Map<string, Brick>()
  for (const brick of bricks) if ((newest.get(brick.id)?.version ?? 0) < brick.version) newest.set(brick.id, brick)
  return [...newest.values()]
}
