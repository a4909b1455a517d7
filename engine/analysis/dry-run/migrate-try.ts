import { type Brick, Fault, type InputTypes, inputPorts, type Json } from '../../../bricks/kit'
import { migrateSettings } from '../../workflow/compile/migrate-nodes'
import { attempt } from '../../workflow/source/fields'
import { readInput } from './read-input'

/** What a brick that runs by itself is given. `typed` has the inputs that were entered as text. */
interface Given {
  inputs: Record<string, Json>
  types: Readonly<Record<string, string>>
  typed: Readonly<Record<string, string>>
}

/**
 * Carries the settings of `id@version` over to today’s brick, which is to run by itself. `changes` says what that corrects.
 * @throws {Fault} `brick_changed` if something that was entered means something else now.
 */
export function migrateTry(
  { brick, version }: { brick: Brick; version: number },
  settings: unknown,
  { inputs = {}, types = {}, typed = {} }: Partial<Given> = {},
): { config: unknown; changes: string[] } {
  const isObject = typeof settings === 'object' && settings !== null && !Array.isArray(settings)
  if (version === brick.version || !isObject) return { config: settings, changes: [] }
  const { data: alone } = brick.config.safeParse(migrateSettings(brick, version, { ...settings }).settings)
  const inputTypes: InputTypes = {}
  for (const [name, port] of Object.entries(alone ? inputPorts(brick, alone) : {})) {
    const value = inputs[name]
    const type = value === undefined ? undefined : attempt(() => readInput(name, port, value, types[name]).type)
    if (type) inputTypes[name] = type
  }
  const migration = migrateSettings(brick, version, { ...settings }, { inputs: inputTypes, constants: typed, isWired: () => true })
  if (migration.verdict === 'same') return { config: migration.settings, changes: [] }
  const message = `${brick.title} has changed since version ${version}. ${migration.change}`
  if (migration.verdict === 'corrected') return { config: migration.settings, changes: [message] }
  throw new Fault('brick_changed', message, { remedy: `Check the settings and inputs, and run ${brick.id}@${brick.version}.` })
}
