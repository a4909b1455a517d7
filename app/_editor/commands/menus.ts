import { PART_COLOURS } from '@/engine/core'
import type { Command } from './define-command'

/** A menu that lists commands. */
export type MenuName = NonNullable<Command['menus']>[number]

const COLOURS = PART_COLOURS.map((colour) => `edit.colour-${colour}`)

/** The command ids of each menu, in sections with separators between them. The main actions come first, and destructive ones last. */
const MENU_SECTIONS: Readonly<Record<MenuName, readonly (readonly string[])[]>> = {
  brick: [
    ['view.inspect', 'edit.rename-brick', 'edit.add-next', 'edit.connect'],
    ['edit.cut', 'edit.copy', 'edit.paste', 'edit.duplicate'],
    ['edit.group', 'edit.ungroup', 'view.zoom-selection'],
    ['custom.save', 'custom.open', 'custom.unpack'],
    ['dry-run.to', 'dry-run.from', 'dry-run.pause', 'data.pin', 'edit.disable'],
    ['edit.remove-wires', 'edit.remove-keeping', 'edit.delete'],
  ],
  canvas: [
    ['edit.add', 'edit.add-note', 'edit.paste'],
    ['edit.select-all', 'view.find'],
    ['view.fit', 'view.tidy', 'view.minimap'],
    ['workflow.dry-run', 'workflow.import'],
  ],
  wire: [['edit.insert'], ['edit.delete']],
  note: [['edit.edit-part'], ['edit.cut', 'edit.copy', 'edit.duplicate'], COLOURS, ['edit.delete']],
  group: [
    ['edit.edit-part', 'edit.fold-group', 'edit.ungroup', 'view.zoom-selection'],
    ['edit.cut', 'edit.copy', 'edit.duplicate', 'edit.disable', 'custom.save'],
    COLOURS,
    ['edit.delete'],
  ],
  workflow: [
    ['workflow.rename'],
    ['workflow.share', 'workflow.publish', 'workflow.export', 'workflow.copy-typescript', 'workflow.import'],
    ['workflow.deploy'],
    ['help.keys', 'help.guide', 'help.tour'],
  ],
}

/** Returns a menu’s commands by section. A command that `MENU_SECTIONS` does not list goes before the last section. */
export function menuSections(commands: readonly Command[], menu: MenuName): Command[][] {
  const menuCommands = commands.filter(({ menus }) => menus?.includes(menu))
  const sections = MENU_SECTIONS[menu].map((ids) => ids.flatMap((id) => menuCommands.find((command) => command.id === id) ?? []))
  const placed = new Set(MENU_SECTIONS[menu].flat())
  return [...sections.slice(0, -1), menuCommands.filter(({ id }) => !placed.has(id)), ...sections.slice(-1)].filter(
    (section) => section.length > 0,
  )
}
