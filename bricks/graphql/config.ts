import * as z from 'zod'
import { authSettings, ioSettings } from '../kit'
import { accessSettings } from '../kit/access/settings'
import { joinSettings } from '../kit/http/join-pages'
import { httpUrl } from '../kit/standards/url/http-url'

const auth = authSettings()

/** Settings of the GraphQL brick. */
export const graphqlConfig = z.object({
  url: httpUrl('Use a full URL such as https://api.example.com/graphql.').max(2000).default('https://market.demo.invalid/graphql').meta({
    title: 'Endpoint',
    widget: 'url',
    exampleDefault: 'endpoint',
    placeholder: 'https://api.example.com/graphql',
    description: 'The brick can only send requests to this URL’s host.',
  }),
  query: z.string().max(20_000).default('query Pool($id: ID!) {\n  pool(id: $id) {\n    token0Price\n  }\n}').meta({
    title: 'Query',
    widget: 'code',
    exampleDefault: 'value',
    language: 'graphql',
    description: 'A GraphQL query. Put changing values in variables.',
  }),
  variables: z.record(z.string(), z.string()).default({ id: 'ETH-USD' }).meta({
    title: 'Variables',
    widget: 'map',
    description: 'String variables. Wire other types to the “Variables” input, which takes precedence.',
  }),
  headers: z.record(z.string(), z.string()).default({}).meta({ title: 'Headers', widget: 'headers', advanced: true }),
  ...auth,
  ...accessSettings(auth.auth),
  ...ioSettings(),
  partialList: z
    .enum(['fail', 'all', 'accept'])
    .default('fail')
    .meta({
      title: 'If a list has more pages',
      widget: 'select',
      names: { fail: 'fail', all: 'read all pages', accept: 'use the first page only' },
      advanced: true,
    }),
  maxPages: z.int().min(1).max(20).default(5).meta({ title: 'Max pages', widget: 'number', unit: 'pages', advanced: true }),
  ...joinSettings(),
})

/** Settings of the GraphQL brick, with defaults applied. */
export type GraphqlConfig = z.output<typeof graphqlConfig>
