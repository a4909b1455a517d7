// Records the compatibility fixtures of a release into e2e/released/COMMIT, and lists the release. e2e/released/README.md describes them.
//
//   npm run release:record -- COMMIT [TARBALL]

import { chmodSync, cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { resolveCommit } from '../provide-version.mjs'
import { completeRecording } from './formats/complete-recording'
import { openFixtures } from './formats/fixture-formats'
import { findSourceFormats } from './formats/source-formats'
import { installRelease, readJson, releaseIn } from './installed-release'
import { recordInterrupted } from './interrupted/record-interrupted'
import { recordPaidOnce } from './paid-once/record-paid-once'
import { recordBrickResults } from './record-brick-results.mjs'
import { recordInstallation } from './record-installation'
import { type Files, recordInterfaces } from './record-interfaces'
import { checkVersions, RELEASED_FOLDER, readReleases, UNRELEASED_FOLDER, writeReleases } from './release-list.mjs'

/** Formats JSON with a line for each entry of its first `depth` levels. Full indentation would double the files’ size. */
function formatJson(value: unknown, depth: number): string {
  if (depth === 0 || typeof value !== 'object' || value === null) return JSON.stringify(value)
  if (Array.isArray(value)) return `[\n${value.map((item) => formatJson(item, depth - 1)).join(',\n')}\n]`
  const lines = Object.entries(value).map(([key, item]) => `${JSON.stringify(key)}: ${formatJson(item, depth - 1)}`)
  return `{\n${lines.join(',\n')}\n}`
}

function writeFiles(folder: string, files: Files): void {
  mkdirSync(folder)
  for (const [file, content] of Object.entries(files))
    writeFileSync(
      path.join(folder, file),
      typeof content === 'string' || Buffer.isBuffer(content) ? content : `${formatJson(content, /^graphs/.test(file) ? 1 : 2)}\n`,
    )
}

async function record(workFolder: string, revision: string, tarball: string | undefined): Promise<void> {
  const commit = resolveCommit(RELEASED_FOLDER, revision)
  const releases = readReleases()
  const listed = releases.find((release) => commit.startsWith(release.commit))
  const name = listed?.commit ?? commit.slice(0, 8)
  const folder = path.join(RELEASED_FOLDER, name)
  if (existsSync(folder)) throw new Error(`${name} is already recorded. To record it again, delete ${folder} first.`)
  if (tarball !== undefined && !existsSync(tarball)) throw new Error(`There is no file ${tarball}. Give the tarball that “npm pack” wrote.`)

  console.log(`Installing ${name}.`)
  const release = installRelease(workFolder, commit, tarball)
  const { version } = readJson<{ version: string }>(release.packageFolder, 'package.json')
  if (!listed) releases.push({ version, commit: name })
  const [problem] = checkVersions(releases)
  if (problem) throw new Error(problem)

  console.log('Recording its graphs, bundles and packages.')
  const interfaces = await recordInterfaces(release)
  console.log('Recording three installations.')
  const recordings = [recordInstallation(release), recordInterrupted(releaseIn(path.join(workFolder, 'interrupted'), release))] as const
  // Both must have stopped their processes before a failure removes their folders.
  await Promise.allSettled(recordings)
  const draft = path.join(workFolder, 'recording')
  writeFiles(draft, { ...interfaces, ...(await recordings[0]) })
  writeFiles(path.join(draft, 'interrupted'), await recordings[1])
  writeFiles(path.join(draft, 'separate'), await recordPaidOnce(releaseIn(path.join(workFolder, 'separate'), release)))

  console.log('Checking that no format is missing.')
  const position = releases.findIndex((one) => one.commit === name)
  const earlier = await openFixtures(releases.slice(0, position).map((one) => path.join(RELEASED_FOLDER, one.commit)))
  await completeRecording(draft, await findSourceFormats(release.sourceFolder), earlier)

  console.log('Recording the results of its bricks.')
  await recordBrickResults({ packageFolder: release.packageFolder })

  // The folder is written last, so that a failure leaves no incomplete release.
  cpSync(draft, folder, { recursive: true })
  if (!listed) rmSync(UNRELEASED_FOLDER, { recursive: true, force: true })
  writeReleases(releases)
  console.log(`Wrote ${folder}.`)
}

const [revision, tarball, ...extra] = process.argv.slice(2)
if (revision === undefined || revision.endsWith('.tgz') || extra.length > 0) {
  console.error('Usage: npm run release:record -- COMMIT [TARBALL]\nWithout the tarball that was released, the commit is built and packed.')
  process.exit(2)
}
const workFolder = mkdtempSync(path.join(os.tmpdir(), 'phat-record-'))
// Under root, Postgres runs as another user, who must be able to traverse this folder.
chmodSync(workFolder, 0o711)
try {
  // npm runs scripts in the repository’s root, and INIT_CWD is where the user typed the path.
  await record(workFolder, revision, tarball && path.resolve(process.env.INIT_CWD ?? '', tarball))
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 1
} finally {
  rmSync(workFolder, { recursive: true, force: true })
}
