import {
  authConditions,
  authTexts,
  type Brick,
  type ConfigIssue,
  checkAuth,
  checkFallback,
  checkHeaders,
  checkUrl,
  defineBrick,
  type ExecuteContext,
  type FallbackOptions,
  Fault,
  fallbackConditions,
  formatDuration,
  hostOf,
  ioLimits,
  type Json,
  onlySecretsOf,
  orFallback,
  parseLossless,
  requestWithRetries,
  requireExamples,
  secretNames,
  writeJson,
} from '../kit'
import { addAccess } from '../kit/access/add-access'
import { errorRulesOf, withTokenWarning } from '../kit/access/error-rules'
import { emptyErrorAdvice, holdsError, holdsErrorDetails } from '../kit/http/error-body'
import { describeTotalRisk } from '../kit/http/join-pages'
import { isJsonObject } from '../kit/json/json-fields'
import { withPlainInputs } from '../kit/json/plain-inputs'
import { addPlainDigits } from '../kit/releases/plain-digits'
import { ignoreEmptyErrors, PLAIN_RULES, type Reading, readingWith, releasedTwice, STRICT_RULES } from '../kit/releases/reader-rules'
import { identityOfUrl } from '../kit/sources/identity'
import { type GraphqlConfig, graphqlConfig, type PagedGraphqlConfig, pagedGraphqlConfig } from './config'
import { isQuery } from './operations'
import { readAllPages } from './pages'
import { buildRequest, variablesOf } from './request'

const firstVersion = defineBrick({
  id: 'graphql',
  version: 1,
  kind: 'observe',
  title: 'GraphQL',
  summary: 'Each worker sends a GraphQL query and outputs the response’s data.',
  keywords: ['subgraph', 'api', 'the graph', 'query', 'pagination', 'indexer'],
  icon: 'waypoints',
  needs: ['http'],
  config: graphqlConfig,
  settingConditions: { ...authConditions, ...fallbackConditions },
  inputs: { variables: { title: 'Variables', accepts: ['json'], optional: true } },
  outputs: { data: 'json' },
  check: ({ config }) => checkSettings(config),
  source: { identity: ({ url }) => identityOfUrl(url), endpoints: ({ url }) => [{ url }] },
  permissions(config) {
    const secrets = secretNames(textsOf(config))
    return { hosts: [hostOf(config.url)], ...(secrets.length > 0 ? { secrets } : {}) }
  },
  limits: (config) => ioLimits(config),
  data: { origins: () => ({ data: 'whole' }) },
  summaryPhrase: (config) => `query ${hostOf(config.url)}`,
  editor: {
    document: { origin: 'request', setting: 'url', json: 'data' },
    subtitle: (config) => hostOf(config.url),
    rows: (config) => [
      { label: 'Query', value: nameOf(config.query) },
      ...Object.entries(config.variables).map(([label, value]) => ({ label, value })),
      { label: 'Timeout', value: formatDuration(config.timeoutMs), unlessDefault: 'timeoutMs' },
    ],
  },
  codes: {
    graphql_errors: {
      title: 'The query failed',
      cause: 'The response contains errors, with or without data: an unknown field, an invalid variable, or a server error.',
      remedy: 'Try the query with the same variables in the endpoint’s own explorer.',
    },
    graphql_partial_list: {
      title: 'The response contains only part of a list',
      cause:
        'The list may be incomplete. The response has hasNextPage: true, or the list is exactly as long as its limit. A subgraph’s default limit is 100. If the brick reads all pages, this error means that an item is on two pages, or that totalCount differs from the number of items.',
      remedy: 'Choose “Read all pages” after a dry run, or “Use the first page only” if that is all you need.',
    },
    graphql_not_a_query: {
      title: 'Not a query',
      cause:
        'The GraphQL brick accepts only queries. A mutation would be executed by every worker, and again on every retry. A subscription would never end.',
      remedy: 'Write a query. To send a mutation, use HTTP send after the Agree brick.',
    },
  },
  execute: (context) => {
    const { config, inputs, host } = context
    return orFallback(context, { data: 'json' }, async () => {
      const request = buildRequest(config, inputs.variables)
      const { body } = await requestWithRetries(host.http, onlySecretsOf(textsOf(config), request), config)
      return { data: readData(hostOf(request.url), parseLossless(body)) }
    })
  },
})

const IN_PAGES = { partialList: ['all'] }

const pageLimit = ({ partialList, maxPages }: PagedGraphqlConfig): number => (partialList === 'all' ? maxPages : 1)

const differs = () =>
  'This version treats the first page of a list, such as a subgraph’s first 100 entities, as the whole list; version 2 fails or reads all pages.'

const secondVersion = {
  ...firstVersion,
  version: 2,
  earlier: [{ ...firstVersion, replaced: { differs } }],
  config: pagedGraphqlConfig,
  settingConditions: { ...firstVersion.settingConditions, maxPages: IN_PAGES, repeatedItems: IN_PAGES, statedTotal: IN_PAGES },
  permissions: (config: PagedGraphqlConfig) => ({
    ...firstVersion.permissions?.(config),
    hosts: Array.from({ length: pageLimit(config) }, () => hostOf(config.url)),
  }),
  limits: (config: PagedGraphqlConfig) => ioLimits(config, pageLimit(config)),
  ...releasedTwice('graphql', queryAllPages),
}

const thirdVersion = requireExamples(secondVersion, {
  execute: readingWith(STRICT_RULES, queryAllPages),
  differs: (config: PagedGraphqlConfig, _, workflow) => (config.partialList === 'all' ? describeTotalRisk(config, workflow) : undefined),
})

const fourthVersion = ignoreEmptyErrors(thirdVersion, queryAllPages)

/** Version 6 writes numbers in plain digits, reads its fallback as typed text, and replaces a token that a body rejects. */
const sixthVersion = withPlainInputs(
  addAccess(
    { ...fourthVersion, check: ({ config }: { config: GraphqlConfig }) => checkSettings(config, PLAIN_RULES) },
    { errorRules: () => errorRulesOf(), execute: readingWith(PLAIN_RULES, queryAllPages) },
  ),
)

export default addPlainDigits<Brick, GraphqlConfig>(withTokenWarning(addAccess(fourthVersion)), () => 'json', sixthVersion)

function checkSettings(config: GraphqlConfig, fallback?: FallbackOptions): ConfigIssue[] {
  return [
    ...checkUrl(config.url, 'url'),
    ...checkQuery(config.query),
    ...checkHeaders(config.headers),
    ...checkAuth(config),
    ...checkFallback(config, 'json', fallback),
  ]
}

function queryAllPages(context: ExecuteContext<PagedGraphqlConfig, 'http'>, reading: Reading) {
  const { config, inputs, host } = context
  const fetchData = async () => {
    const wired = variablesOf(inputs.variables)
    const data = await readAllPages(config, { ...config.variables, ...wired }, reading, async (query, variables) => {
      const request = buildRequest({ ...config, query }, { ...wired, ...variables })
      const { body } = await requestWithRetries(host.http, onlySecretsOf(textsOf(config), request), config)
      return readGatewayData(hostOf(request.url), parseLossless(body), reading)
    })
    return { data }
  }
  return orFallback(context, { data: 'json' }, fetchData, reading)
}

/** Some gateways send `errors` or `error` as an object or a text instead of the list that the specification requires. */
function readGatewayData(host: string, response: Json, { ignoresEmptyErrors }: Reading): Json {
  if (!isJsonObject(response) || Array.isArray(response.errors)) return readData(host, response)
  const { data = null, errors = null, error = null } = response
  const isEmpty = data !== null && !holdsErrorDetails([errors, error])
  if (isEmpty && ignoresEmptyErrors) return data
  const reported = ignoresEmptyErrors ? ([errors, error].find(holdsErrorDetails) ?? errors ?? error) : (errors ?? error)
  if (!holdsError(reported)) return readData(host, response)
  return readData(host, { errors: [{ message: writeJson(reported) }] }, isEmpty ? emptyErrorAdvice('GraphQL', 4) : undefined)
}

/** Extracts a response’s data, per section 7.1 of the GraphQL specification. Partial data with errors is rejected. */
function readData(
  host: string,
  response: Json,
  advice = { remedy: 'Try the query with the same variables in the endpoint’s own explorer.' },
): Json {
  const { data, errors } = isJsonObject(response) ? response : {}
  const [first] = Array.isArray(errors) ? errors : []
  if (first === undefined && data !== undefined && data !== null) return data
  const message = isJsonObject(first) && typeof first.message === 'string' ? first.message : 'it gave neither data nor errors'
  throw new Fault('graphql_errors', `${host} did not answer the query: ${message.replace(/\s+/g, ' ').slice(0, 200)}.`, advice)
}

function checkQuery(query: string): ConfigIssue[] {
  if (isQuery(query)) return []
  return [{ code: 'graphql_not_a_query', path: 'query', message: 'Write a query: it starts with “query” or “{”, and its brackets match.' }]
}

/** The name of the query, or of its first field. */
const nameOf = (query: string): string =>
  /query\s+(\w+)|\{\s*(\w+)/
    .exec(query.replace(/#[^\n]*/g, ''))
    ?.slice(1)
    .find(Boolean) ?? 'query'

/** Every setting that may hold the name of a secret. */
const textsOf = (config: GraphqlConfig): string[] => [
  config.url,
  config.query,
  ...Object.values(config.variables),
  ...Object.values(config.headers),
  ...authTexts(config),
]
