import { existsSync } from 'node:fs'
import path from 'node:path'

/** The icons that pages, templates, the guide and custom bricks ask `BrickIcon` for. A brick’s own icon needs no entry. */
const APP_ICONS = [
  ...['activity', 'bell', 'blocks', 'box', 'braces', 'calculator', 'candlestick-chart', 'clock', 'cloud-rain', 'cloud-sun'],
  ...['code', 'coins', 'database', 'dices', 'filter', 'gauge', 'git-merge', 'globe', 'hand', 'hash', 'history', 'key-round'],
  ...['landmark', 'layers', 'link', 'list', 'merge', 'plug', 'radio', 'ruler', 'scale', 'send', 'shield-check', 'shuffle'],
  ...['sigma', 'signature', 'split', 'table', 'timer', 'trophy', 'upload', 'waypoints'],
  ...['bitcoin', 'euro', 'image', 'play', 'thermometer'],
]

const LUCIDE_ICONS = path.resolve(import.meta.dirname, '../../node_modules/lucide-react/dist/esm/icons')

/** @param {string} name */
const isLucideIcon = (name) => /^(?!index$)[a-z0-9-]+$/.test(name) && existsSync(path.join(LUCIDE_ICONS, `${name}.mjs`))

/** @param {string} name */
const exportName = (name) => name.replace(/(?:^|-)(.)/g, (_, letter) => letter.toUpperCase())

/**
 * The text of app/_graph/marks/icons.gen.ts. Lucide has too many icons to send them all to the browser, so it imports only those in use.
 * @param {readonly Pick<import('../../bricks/kit').Brick, 'id' | 'icon'>[]} bricks
 * @throws {Error} if Lucide has no icon of the name that a brick declares.
 */
export function renderIcons(bricks) {
  const unknown = bricks.find(({ icon }) => !isLucideIcon(icon))
  if (unknown)
    throw new Error(
      `The brick ${unknown.id} has the icon “${unknown.icon}”, which Lucide does not have. Use a kebab-case name from https://lucide.dev/icons.`,
    )
  const names = [...new Set([...APP_ICONS, ...bricks.map(({ icon }) => icon)])].sort()
  return [
    '// Written by "npm run generate" from the bricks’ definitions and scripts/generate/icons.mjs. Do not edit.',
    'import {',
    '  type LucideIcon,',
    ...names.map((name) => `  ${exportName(name)},`),
    "} from 'lucide-react'",
    '',
    'export const ICONS: Readonly<Record<string, LucideIcon>> = {',
    ...names.map((name) => `  '${name}': ${exportName(name)},`),
    '}',
    '',
  ].join('\n')
}
