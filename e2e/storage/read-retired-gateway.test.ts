import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { EXIT } from '../../engine/cli/command'
import { phatJson } from './read-cli.fixture'

const fileOf = (name: string) => path.join(import.meta.dirname, 'read-retired-gateway', name)

test('a graph that relies on the retired default gateway is told that the service has ended', async () => {
  const { code, json } = await phatJson('dry-run', fileOf('graph.json'), '--http-replay', fileOf('replies.json'))
  const output = JSON.stringify(json)
  expect(code).toBe(EXIT.refused)
  expect(json.diagnostics).toContainEqual(expect.objectContaining({ code: 'gateway_retired' }))
  expect(output).toContain('ipfs.io ended this service on 2026-09-21')
  expect(output).not.toContain('Run less often')
})

test('the template does not recommend a retired gateway', () => {
  expect(readFileSync('public/templates/ipfs-attestation.json', 'utf8')).not.toMatch(/ipfs\.io|dweb\.link/)
})
