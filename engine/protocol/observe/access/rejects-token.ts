import { compilePath, Fault, type HttpReply, type HttpRequest } from '../../../../bricks/kit'
import { findErrorBody, holdsErrorDetails, withoutEmptyErrors } from '../../../../bricks/kit/http/error-body'
import { parseResponse } from '../../../../bricks/kit/json-text/parse-response'
import { findReportedError } from '../../../../bricks/kit/messages/receiver-reply'

/**
 * Whether a response may mean that its token has ended. APIs report that with various client errors, and some in the body of a success. A
 * rate limit or a server error says nothing about the token. Brick versions without `errorRules` count only a status, and not a timeout.
 */
export function mayRejectToken(request: HttpRequest, reply: HttpReply): boolean {
  const { status } = reply
  if (status >= 500 || status === 429) return false
  if (status >= 400) return status !== 408 || request.errorRules !== undefined
  return status < 300 && hasErrorBody(request, reply)
}

function hasErrorBody({ errorRules, statusOnly, method, body }: HttpRequest, reply: HttpReply): boolean {
  if (!errorRules) return false
  const { expectsJson, findsErrors, errorField } = errorRules
  if (statusOnly) return findsErrors && findReportedError(reply, body, true) !== undefined
  if (!expectsJson) return false
  try {
    const json = parseResponse(reply.body)
    const isAtErrorField = errorField !== '' && compilePath(errorField).select(json).some(holdsErrorDetails)
    return isAtErrorField || (findsErrors && findErrorBody(withoutEmptyErrors(json)) !== undefined)
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    // This may be a login page. Another method may have succeeded with such an answer, and must not be repeated for it.
    return error.code === 'not_json' && method === 'GET'
  }
}
