import { bricks } from '../../../bricks'

/** Returns the newest version of a brick, so that a sample graph needs no migration when the brick changes. */
export function newestVersion(id: string): number {
  const brick = bricks.find((each) => each.id === id)
  if (!brick) throw new Error(`There is no brick “${id}”.`)
  return brick.version
}
