import type { CallToolResult } from '@modelcontextprotocol/server'
import { Fault } from '../../../bricks/kit'
import { ApiError } from '../../sdk/client'

/** The longest JSON of one value in a trace. A whole API response would fill an assistant’s context. */
export const MAX_VALUE_CHARS = 2000

/**
 * Runs a tool and returns its result as JSON text. A failure, or a result that `isFailure` rejects, is marked as an error, so that an
 * assistant cannot take it for success.
 */
export async function toolResult<Result extends object>(
  work: () => Promise<Result>,
  isFailure: (result: Result) => boolean = () => false,
): Promise<CallToolResult> {
  const reply = (value: object, isError: boolean): CallToolResult => ({ content: [{ type: 'text', text: JSON.stringify(value) }], isError })
  try {
    const result = await work()
    return reply(result, isFailure(result))
  } catch (error) {
    if (error instanceof RangeError) return reply({ code: 'bad_request', message: error.message }, true)
    const { code, message, remedy } = error instanceof ApiError ? error : Fault.from(error)
    return reply({ code, message, remedy }, true)
  }
}

/** Replaces each long value with the start of its JSON, and says how much is missing. */
export const shortenValues = (values: Readonly<Record<string, unknown>>): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(values).map(([name, value]) => {
      const json = JSON.stringify(value) ?? ''
      return [name, json.length > MAX_VALUE_CHARS ? { truncatedJson: json.slice(0, MAX_VALUE_CHARS), totalChars: json.length } : value]
    }),
  )
