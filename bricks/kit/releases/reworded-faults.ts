import type { Brick } from '../brick'
import { Fault } from '../fault'

/** A fault message that a release reworded in place. `today` matches the current message, and `before` gives the earlier one. */
interface Rewording {
  bricks: readonly string[]
  today: RegExp
  before: string
}

/** The rewordings by the release that made them. On failure turns a message into a signed value, so a replay needs the original. */
export const REWORDINGS: Readonly<Record<string, readonly Rewording[]>> = {
  ea396256: [
    { bricks: ['list'], today: /^(Item \d+) is null: the source has no value there\.$/, before: '$1 is not of type {items}: null.' },
    { bricks: ['storage-read', 'http-fetch', 'graphql'], today: /^(\S+ answered \d+): “[A-Z]\w+(?:: .*)?”\.$/s, before: '$1.' },
  ],
  '48f47810': [
    {
      bricks: ['http-send'],
      today: /^The body is not valid JSON, but its content type is JSON\.$/,
      before: 'The body is no JSON, which its type says.',
    },
    {
      bricks: ['http-send'],
      today: /^The body must be a record to be sent as a form\.$/,
      before: 'The body has no fields, as a form has.',
    },
    { bricks: ['http-send'], today: /^The body is larger than 1 MB\.$/, before: 'The body has more than 1 MB.' },
  ],
}

/** Returns the brick with the earlier messages. `{name}` in a message stands for that setting. */
export function withEarlierMessages(brick: Brick, all: readonly Rewording[]): Brick {
  const rewordings = all.filter(({ bricks }) => bricks.includes(brick.id))
  const { execute } = brick
  if (rewordings.length === 0 || !execute) return brick
  return {
    ...brick,
    execute(context) {
      const reword = (error: unknown): never => {
        if (!(error instanceof Fault)) throw error
        const found = rewordings.find(({ today }) => today.test(error.message))
        if (!found) throw error
        const message = found.before.replace(/\{(\w+)\}/, (_, name: string) => context.config[name])
        throw new Fault(error.code, error.message.replace(found.today, message), { remedy: error.remedy, retry: error.retry })
      }
      try {
        const outputs = execute(context)
        return outputs instanceof Promise ? outputs.catch(reword) : outputs
      } catch (error) {
        return reword(error)
      }
    },
  }
}
