import { Fault, type Json, writeJson } from '../kit'
import { holdsError, holdsErrorDetails } from '../kit/http/error-body'
import { isJsonObject } from '../kit/json/json-fields'

/**
 * Extracts a response’s data. Some gateways send `errors` or `error` as an object or a text instead of the list that the specification
 * requires. Beside data, such a field is no error if it holds only empty values.
 * @throws {Fault} `graphql_errors`.
 */
export function readData(host: string, response: Json): Json {
  if (!isJsonObject(response) || Array.isArray(response.errors)) return readStandardData(host, response)
  const { data = null, errors = null, error = null } = response
  if (data !== null && !holdsErrorDetails([errors, error])) return data
  const reported = [errors, error].find(holdsErrorDetails) ?? errors ?? error
  return readStandardData(host, holdsError(reported) ? { errors: [{ message: writeJson(reported) }] } : response)
}

/** Follows section 7.1 of the GraphQL specification. Partial data with errors is rejected. */
function readStandardData(host: string, response: Json): Json {
  const { data, errors } = isJsonObject(response) ? response : {}
  const [first] = Array.isArray(errors) ? errors : []
  if (first === undefined && data !== undefined && data !== null) return data
  const message = isJsonObject(first) && typeof first.message === 'string' ? first.message : 'it gave neither data nor errors'
  throw new Fault('graphql_errors', `${host} did not answer the query: ${message.replace(/\s+/g, ' ').slice(0, 200)}.`, {
    remedy: 'Try the query with the same variables in the endpoint’s own explorer.',
  })
}
