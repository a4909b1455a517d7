import {
  authConditions,
  authTexts,
  type ConfigIssue,
  checkAuth,
  checkFallback,
  checkHeaders,
  checkUrl,
  defineBrick,
  fallbackConditions,
  formatDuration,
  hostOf,
  ioLimits,
  onlySecretsOf,
  orFallback,
  parseLossless,
  requestWithRetries,
  secretNames,
} from '../kit'
import { checkAccess } from '../kit/access/check-access'
import { accessConditions } from '../kit/access/conditions'
import { errorRulesOf } from '../kit/access/error-rules'
import { accessPermissions, withAccess } from '../kit/access/with-access'
import { plainInputsOf } from '../kit/json/plain-inputs'
import { identityOfUrl } from '../kit/sources/identity'
import { type GraphqlConfig, graphqlConfig } from './config'
import { migrate } from './migrate'
import { isQuery } from './operations'
import { readAllPages } from './pages'
import { buildRequest, variablesOf } from './request'
import { readData } from './response'

const IN_PAGES = { partialList: ['all'] }

export default defineBrick({
  id: 'graphql',
  version: 6,
  migrate,
  kind: 'observe',
  title: 'GraphQL',
  summary: 'Each worker sends a GraphQL query and outputs the response’s data.',
  keywords: ['subgraph', 'api', 'the graph', 'query', 'pagination', 'indexer', 'oauth2', 'hmac', 'client certificate'],
  icon: 'waypoints',
  needs: ['http'],
  config: graphqlConfig,
  settingConditions: {
    ...authConditions,
    ...accessConditions(graphqlConfig.shape.auth.unwrap().options),
    ...fallbackConditions,
    maxPages: IN_PAGES,
    repeatedItems: IN_PAGES,
    statedTotal: IN_PAGES,
  },
  inputs: { variables: { title: 'Variables', accepts: ['json'], optional: true } },
  outputs: { data: 'json' },
  check: ({ config }) => [
    ...checkUrl(config.url, 'url'),
    ...checkQuery(config.query),
    ...checkHeaders(config.headers),
    ...checkAuth(config),
    ...checkFallback(config, 'json'),
    ...checkAccess(config),
  ],
  source: { identity: ({ url }) => identityOfUrl(url), endpoints: ({ url }) => [{ url }] },
  permissions(config) {
    const secrets = secretNames(textsOf(config))
    const hosts = Array.from({ length: pageLimit(config) }, () => hostOf(config.url))
    return accessPermissions({ hosts, ...(secrets.length > 0 ? { secrets } : {}) }, config)
  },
  limits: (config) => ioLimits(config, pageLimit(config)),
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
  execute(context) {
    const { config, inputs, host, explain } = context
    const http = withAccess(host.http, config, { errorRules: errorRulesOf() })
    const fetchData = async () => {
      const wired = variablesOf(plainInputsOf(inputs).variables)
      const data = await readAllPages(config, { ...config.variables, ...wired }, explain, async (query, variables) => {
        const request = buildRequest({ ...config, query }, { ...wired, ...variables })
        const { body } = await requestWithRetries(http, onlySecretsOf(textsOf(config), request), config)
        return readData(hostOf(request.url), parseLossless(body))
      })
      return { data }
    }
    return orFallback(context, { data: 'json' }, fetchData)
  },
})

const pageLimit = ({ partialList, maxPages }: GraphqlConfig): number => (partialList === 'all' ? maxPages : 1)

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
