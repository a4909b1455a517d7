import { truncate } from '../../../bricks/kit'
import { type GraphNode, MAX_BRICK_NAME_LENGTH, NOT_IN_BRICK_NAME } from './graph'

/**
 * Returns what a brick is called: the name that the user gave it, or else its title. A brick that is not in the catalogue has its id instead.
 *
 * @example
 * brickLabel(node, findBrick(catalogue, node.brick, node.version)) // 'Rainfall', or 'JSON select'
 */
export const brickLabel = (node: Pick<GraphNode, 'brick' | 'name'>, brick: { title: string } | undefined): string =>
  node.name ?? brick?.title ?? node.brick

const SEPARATORS = new RegExp(`[\\s${NOT_IN_BRICK_NAME}]+`, 'g')

/** Turns entered text into a valid name of a brick: one line of limited length. Returns undefined if the text is blank. */
export function toBrickName(text: string): string | undefined {
  const name = truncate(text.replace(SEPARATORS, ' ').trim(), MAX_BRICK_NAME_LENGTH).trim()
  return name === '' ? undefined : name
}
