import { type Brick, lacksRequiredSetting } from '@/bricks/kit'
import type { GraphNode } from '@/engine/core'

/**
 * Leaves out the ports that a brick has only from the example of a missing setting, such as `price` from `setPrice(uint256 price)`. A wire
 * to such a port would break as soon as the user enters the setting.
 */
export function withoutExamplePorts<Port>(
  brick: Brick,
  settings: GraphNode['config'],
  side: 'inputs' | 'outputs',
  ports: Record<string, Port>,
): Record<string, Port> {
  const fixed = brick.editor?.fixedPorts?.[side]
  if (!fixed || !lacksRequiredSetting(brick, settings)) return ports
  return Object.fromEntries(Object.entries(ports).filter(([name]) => name === 'run' || fixed.includes(name)))
}
