import { Fault } from '../fault'
import type { Json } from '../json/json'
import { describeJsonMistake, parseResponse } from '../json-text/parse-response'
import { sniffFormat } from '../text-format'

/**
 * Parses a reply as JSON. If the reply is CSV or XML, the fault names the format, and its fix sets the brick's `expect` setting to text.
 * @throws {Fault} `not_json`, `too_deep`.
 */
export function parseJsonReply(body: string, settingTitle: string): Json {
  try {
    return parseResponse(body)
  } catch (cause) {
    const format = sniffFormat(body)
    if (format !== 'csv' && format !== 'xml') throw cause
    const name = format.toUpperCase()
    const message = `The reply is ${name}, not JSON: “${body.trimStart().slice(0, 60)}”.`
    // JSON that begins with a comment can look like CSV. The remedy then names the mistake.
    const remedy = cause instanceof Fault && cause.code === 'not_json' ? describeJsonMistake(body) : undefined
    if (remedy) throw new Fault('not_json', message, { remedy, cause })
    throw new Fault('not_json', message, {
      remedy: `Unless the response is an error message, set “${settingTitle}” to text and wire the text to the ${name} brick.`,
      // Gateways in front of JSON sources report temporary errors in XML.
      retry: format === 'xml',
      fixes: [{ title: 'Read the response as text', settings: { expect: 'text' } }],
      cause,
    })
  }
}
