import type { Command } from './define-command'

/** The part of a keyboard event that shortcuts read. */
export interface KeyPress {
  key: string
  ctrlKey: boolean
  metaKey: boolean
  shiftKey: boolean
  altKey: boolean
}

const KEY_ALIASES: Readonly<Record<string, string>> = {
  Del: 'Delete',
  Plus: '+',
  Up: 'ArrowUp',
  Down: 'ArrowDown',
  Left: 'ArrowLeft',
  Right: 'ArrowRight',
}

/** Whether a key press matches a shortcut. `Mod` is Ctrl, or ⌘ on a Mac. Symbols such as “?” already imply Shift. */
export function matchesKeys(press: KeyPress, keys: string): boolean {
  const parts = keys === '+' ? ['+'] : keys.split('+')
  const wanted = parts.at(-1) ?? ''
  const name = KEY_ALIASES[wanted] ?? wanted
  const mods = new Set(parts.slice(0, -1))
  const letter = /^[a-z]$/i.test(name)
  const isSymbol = name.length === 1 && !letter
  return (
    (letter ? press.key.toLowerCase() === name.toLowerCase() : press.key === name) &&
    (press.ctrlKey || press.metaKey) === mods.has('Mod') &&
    press.altKey === mods.has('Alt') &&
    (isSymbol || press.shiftKey === mods.has('Shift'))
  )
}

/** The shortcuts of a command. */
export const keysOf = ({ keys }: Pick<Command, 'keys'>): readonly string[] =>
  keys === undefined ? [] : typeof keys === 'string' ? [keys] : keys

/**
 * Finds the command for a key press. While the user is typing, only commands with `inFields` match. Of several commands with one shortcut, it is
 * the first that is available.
 */
export function commandFor(
  commands: readonly Command[],
  press: KeyPress,
  typing: boolean,
  isAvailable: (command: Command) => boolean = () => true,
): Command | undefined {
  const matching = commands.filter(
    (command) => !command.native && (!typing || command.inFields) && keysOf(command).some((keys) => matchesKeys(press, keys)),
  )
  return matching.find(isAvailable) ?? matching[0]
}
