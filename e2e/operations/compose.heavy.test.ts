import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import * as z from 'zod'
import { findTool } from '../../scripts/test-tools.mjs'

const ROOT = path.resolve(import.meta.dirname, '../..')
const TOKEN = { PHAT_ACCESS_TOKEN: '0123456789abcdef' }
/** The variables that the port mapping and the volume rely on. */
const FIXED = { HOST: '0.0.0.0', PORT: '3000', PHAT_DIR: '/data' }

type Variables = Record<string, string>

const projectSchema = z.object({
  name: z.string(),
  services: z.object({
    phat: z.object({
      command: z.array(z.string()),
      environment: z.record(z.string(), z.string().nullable()),
      ports: z.array(z.object({ host_ip: z.string(), published: z.string(), target: z.number() })),
      volumes: z.array(z.object({ source: z.string(), target: z.string() })),
    }),
  }),
  volumes: z.object({ data: z.object({ name: z.string() }) }),
})

function makeFolder(): string {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-compose-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

/** Runs `docker-compose config` on a copy of the Compose file, so that a developer’s own `packaging/.env` is not read. */
function configure({ shell = {}, file, args = [] }: { shell?: Variables; file?: Variables; args?: string[] }) {
  const cwd = makeFolder()
  cpSync(path.join(ROOT, 'packaging/compose.yaml'), path.join(cwd, 'packaging/compose.yaml'))
  const lines = Object.entries(file ?? {}).map(([name, value]) => `${name}='${value}'\n`)
  if (file) writeFileSync(path.join(cwd, 'packaging/.env'), lines.join(''))
  const output = execFileSync(findTool('docker-compose'), ['-f', 'packaging/compose.yaml', ...args, 'config', '--format', 'json'], {
    cwd,
    env: { NODE_ENV: 'test', HOME: cwd, ...shell },
    encoding: 'utf8',
    stdio: 'pipe',
  })
  const { name, services, volumes } = projectSchema.parse(JSON.parse(output))
  // Docker leaves a variable without a value unset.
  const environment = Object.fromEntries(Object.entries(services.phat.environment).filter(([, value]) => value !== null))
  return { ...services.phat, environment, project: name, volume: volumes.data.name }
}

/** Gives each variable of the manual a value of its own, except those that only other commands than `phat start` read. */
function documentedSettings(): Variables {
  const [tables = ''] = readFileSync(path.join(ROOT, 'docs/reference/configuration.md'), 'utf8').split('### Variables for CLI commands')
  const names = [...tables.matchAll(/^\| `([A-Z0-9_]+)`/gm)].map(([, name]) => name)
  expect(names).toContain('PHAT_RELAYER_SIGNER')
  return { ...Object.fromEntries([...names, 'PHAT_DEBUG'].map((name) => [name, `{"${name}": "a #value"}`])), PORT: '8080' }
}

/** Runs the container’s command, with a `phat` that prints its arguments. */
function runCommand(command: string[]) {
  const folder = makeFolder()
  writeFileSync(path.join(folder, 'phat'), '#!/bin/sh\necho "phat $*"\n', { mode: 0o755 })
  const { stdout, stderr } = spawnSync('env', [`PATH=${folder}:/bin`, ...command], { encoding: 'utf8' })
  return { stdout, stderr }
}

test.each(['shell', 'file'])('every documented setting reaches the container from the %s', (source) => {
  const settings = documentedSettings()
  const { environment, ports, volumes, command } = configure({ [source]: settings })
  expect(environment).toEqual({ ...settings, ...FIXED })
  expect(ports).toEqual([{ host_ip: '127.0.0.1', published: '8080', target: 3000 }])
  expect(volumes).toEqual([{ source: 'data', target: '/data' }])
  expect(runCommand(command)).toEqual({
    stdout: 'phat start\n',
    stderr: expect.stringMatching(/^HOST is ignored.*\nPHAT_DIR is ignored.*\n$/),
  })
})

test('the shell overrides the env file, which may also hold variables that the manual does not list', () => {
  const file = { ...TOKEN, PHAT_THREADS: '3', NODE_EXTRA_CA_CERTS: '/data/ca.pem' }
  expect(configure({ file, shell: { PHAT_THREADS: '4' } }).environment).toMatchObject({ ...file, PHAT_THREADS: '4' })
})

test('the access token is the only required setting', () => {
  const { environment, ports, command } = configure({ shell: TOKEN })
  expect(environment).toEqual({ ...TOKEN, ...FIXED, PHAT_LOG_FORMAT: 'json' })
  expect(ports).toEqual([{ host_ip: '127.0.0.1', published: '3000', target: 3000 }])
  expect(runCommand(command)).toEqual({ stdout: 'phat start\n', stderr: '' })
  expect(() => configure({})).toThrow(/PHAT_ACCESS_TOKEN.*packaging\/\.env/)
})

test('the project and its volume keep the names under which earlier releases created them', () => {
  expect(configure({ shell: TOKEN })).toMatchObject({ project: 'packaging', volume: 'packaging_data' })
  const named = { project: 'oracle', volume: 'oracle_data' }
  expect(configure({ shell: TOKEN, args: ['-p', 'oracle'] })).toMatchObject(named)
  expect(configure({ file: { ...TOKEN, COMPOSE_PROJECT_NAME: 'oracle' } })).toMatchObject(named)
})

test('the env file is left out of git and of the image’s build context', () => {
  expect(execFileSync('git', ['check-ignore', 'packaging/.env'], { cwd: ROOT, encoding: 'utf8' })).toBe('packaging/.env\n')
  // Unlike git, Docker matches a pattern without `**/` only at the top of the context.
  expect(readFileSync(path.join(ROOT, 'packaging/Dockerfile.dockerignore'), 'utf8').split('\n')).toContain('**/.env*')
})
