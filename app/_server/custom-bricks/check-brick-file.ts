import { type BrickDefinition, brickFile, brickOfFile, expandGraph, type Graph } from '@/engine/core'
import { Refusal } from '../http/problem'

export const MAX_FILE_BYTES = 200_000
const MAX_VERSION = 1_000_000

/**
 * Validates a brick file, and returns it as the library stores it: only the definitions that it uses, without pins, notes or values. Its
 * bricks are not compiled, because a custom brick need not compile outside a workflow.
 * @throws {Refusal} `not_a_brick_file`, `too_large`, `custom_brick_invalid`.
 */
export function checkBrickFile(given: Graph): { definition: BrickDefinition; file: Graph } {
  const definition = brickOfFile(given)
  if (!definition)
    throw new Refusal(
      'not_a_brick_file',
      'The file is not a brick file, which holds exactly one custom brick with its definition.',
      'Select bricks in the editor and choose Save as brick, or send the file of a custom brick as it was downloaded.',
    )
  const file = brickFile(definition, given.meta.definitions)
  const bytes = Buffer.byteLength(JSON.stringify(file))
  if (bytes > MAX_FILE_BYTES)
    throw new Refusal(
      'too_large',
      `“${definition.name}” has ${Math.ceil(bytes / 1000)} kB, and the limit for a custom brick is ${MAX_FILE_BYTES / 1000} kB.`,
      'Shorten its settings, or split it into smaller custom bricks.',
    )
  if (definition.version > MAX_VERSION)
    throw new Refusal(
      'custom_brick_invalid',
      `“${definition.name}” has version ${definition.version}, and the highest allowed is ${MAX_VERSION}.`,
      'Lower the version in the file.',
    )
  // The given file is expanded too, because storing would silently keep only one of two definitions with the same id and version.
  for (const graph of [given, file]) {
    const diagnostics = expandGraph(graph).diagnostics.filter(({ severity }) => severity === 'error')
    const [first] = diagnostics
    if (first)
      throw new Refusal(
        'custom_brick_invalid',
        `“${definition.name}” cannot be saved. ${first.message}`,
        'Correct the custom brick, and save it again.',
        { diagnostics: diagnostics.slice(0, 20) },
      )
  }
  return { definition, file }
}
