import { readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { connectAssistant } from '@/engine/cli/mcp/mcp.fixture'
import * as sdk from '@/engine/sdk'
import * as client from '@/engine/sdk/client'
import { exportedNames } from '../../scripts/release/exported-names'
import { refusedInRequest, type Schema } from './api-fields.fixture'
import { readReleased, releasesWith } from './releases.fixture'

interface Exports {
  values: string[]
  types: string[]
}
interface RecordedSdk {
  exports: string[]
  'phat-bricks': Exports & { workflow: string[]; bricks: Record<string, string> }
  'phat-bricks/client': Exports & { methods: string[] }
  mcpTools: { name: string; inputSchema: Schema }[]
}

const read = (file: string) => readFileSync(path.resolve(import.meta.dirname, '../..', file), 'utf8')
const versionsOf = (brick: string, versions: string[]) => versions.map((version) => `${brick}.${version}`)

describe.each(releasesWith('sdk.json'))('a program for release $commit', ({ folder }) => {
  const { exports, 'phat-bricks': main, 'phat-bricks/client': api, mcpTools } = readReleased<RecordedSdk>(folder, 'sdk.json')

  test('finds its entry points, exports, bricks and client methods', () => {
    const pairs: [released: string[], now: string[]][] = [
      [exports, Object.keys(JSON.parse(read('package.json')).exports)],
      [main.values, Object.keys(sdk)],
      [main.types, exportedNames(read('engine/sdk/index.ts'))],
      [main.workflow, Object.keys(sdk.workflow(''))],
      [
        Object.entries(main.bricks).flatMap(([name, versions]) => versionsOf(name, versions.split(' '))),
        Object.entries(sdk.bricks).flatMap(([name, versions]) => versionsOf(name, Object.keys(versions))),
      ],
      [api.values, Object.keys(client)],
      [api.types, exportedNames(read('engine/sdk/client/index.ts'))],
      [api.methods, Object.keys(client.createClient({ url: 'http://127.0.0.1' }))],
    ]
    expect(pairs.flatMap(([released, now]) => released.filter((name) => !now.includes(name)))).toEqual([])
  })

  test('calls every MCP tool with the same input', async () => {
    const assistant = await connectAssistant()
    onTestFinished(() => assistant.close())
    const { tools } = await assistant.listTools()
    const broken = mcpTools.flatMap(({ name, inputSchema }) => {
      const same = tools.find((tool) => tool.name === name)
      return same ? refusedInRequest(inputSchema, same.inputSchema, name) : [`${name} is gone`]
    })
    expect(broken).toEqual([])
  })
})
