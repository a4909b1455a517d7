import { type Brick, inputPorts, outputTypes } from '@/bricks/kit'
import { withoutExamplePorts } from '../catalogue/fixed-ports'

/** The ports of a newly added brick. There are none if they depend on settings that have no default. */
export function portsOf(brick: Brick): Record<'takes' | 'gives', { title: string; type: string }[]> {
  try {
    const settings = brick.config.parse({})
    return {
      takes: Object.values(withoutExamplePorts(brick, {}, 'inputs', inputPorts(brick, settings))).map(({ title, accepts }) => ({
        title,
        type: accepts[0] ?? 'json',
      })),
      gives: Object.entries(withoutExamplePorts(brick, {}, 'outputs', outputTypes(brick, settings, {}))).map(([title, type]) => ({
        title,
        type,
      })),
    }
  } catch {
    return { takes: [], gives: [] }
  }
}
