import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { describeContracts } from '../../scripts/release/contracts-package'
import { readReleased, releasesWith } from './releases.fixture'

const root = path.resolve(import.meta.dirname, '../..')
const projects = releasesWith('init-project.json')
const readProject = (folder: string) => Object.entries(readReleased<Record<string, string>>(folder, 'init-project.json'))

test.each(releasesWith('contracts-package.json'))(
  'the Solidity package keeps the interface of release $commit, and compiles with the recorded consumers',
  ({ folder }) => {
    const old = readReleased<{ contracts: Record<string, string[]>; receiver: string }>(folder, 'contracts-package.json')
    const consumers = Object.fromEntries(projects.flatMap((one) => readProject(one.folder)).filter(([file]) => file.endsWith('.sol')))
    const now = describeContracts(root, { ...consumers, 'Receiver.sol': old.receiver })
    for (const [contract, items] of Object.entries(old.contracts)) expect(now[contract], contract).toEqual(expect.arrayContaining(items))
  },
)

test.each(projects)('the project that “phat init” of release $commit wrote passes its tests', ({ folder }) => {
  const project = mkdtempSync(path.join(os.tmpdir(), 'phat-init-'))
  onTestFinished(() => rmSync(project, { recursive: true, force: true }))
  for (const [file, text] of readProject(folder)) {
    mkdirSync(path.dirname(path.join(project, file)), { recursive: true })
    writeFileSync(path.join(project, file), text)
  }
  mkdirSync(path.join(project, 'node_modules'))
  symlinkSync(root, path.join(project, 'node_modules/phat-bricks'))
  const args = ['--import', 'phat-bricks/register', '--test', 'feed.test.ts']
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: project, encoding: 'utf8' })
  expect(status, stdout + stderr).toBe(0)
  expect(stdout).toMatch(/pass [1-9]/)
})
