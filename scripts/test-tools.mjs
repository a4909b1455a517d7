// Finds and installs the programs that some system and long tests need, such as `temporal` and `helm`. `npm test` needs none of them.
//
//   node scripts/test-tools.mjs temporalio-cli kubernetes-helm
//
// installs the named conda-forge packages into .cache/tools, except those whose programs are already there or on PATH.
import { spawnSync } from 'node:child_process'
import { accessSync, constants, existsSync } from 'node:fs'
import path from 'node:path'

const PREFIX = path.resolve(import.meta.dirname, '../.cache/tools')

/**
 * The conda-forge packages that tests use: the oldest version that works, and the programs in each.
 * @type {Record<string, { minVersion: string, programs: string[] }>}
 */
const PACKAGES = {
  'temporalio-cli': { minVersion: '1.7', programs: ['temporal'] },
  kubo: { minVersion: '0.38', programs: ['ipfs'] },
  'minio-server': { minVersion: '2024', programs: ['minio'] },
  'kubernetes-helm': { minVersion: '4', programs: ['helm'] },
  'kubernetes-client': { minVersion: '1.34', programs: ['kubectl'] },
  'kubernetes-server': { minVersion: '1.34', programs: ['kube-apiserver', 'kube-controller-manager'] },
  etcd: { minVersion: '3.4', programs: ['etcd'] },
}

/** @param {string} file */
function isExecutable(file) {
  try {
    accessSync(file, constants.X_OK)
    return true
  } catch {
    return false
  }
}

/** @param {string} program */
function locate(program) {
  const folders = [path.join(PREFIX, 'bin'), ...(process.env.PATH ?? '').split(path.delimiter).filter(Boolean)]
  return folders.map((folder) => path.join(folder, process.platform === 'win32' ? `${program}.exe` : program)).find(isExecutable)
}

/**
 * Returns the path of a program that a test needs, from `.cache/tools/bin` or `PATH`.
 * @example spawn(findTool('temporal'), ['server', 'start-dev'])
 * @param {string} program
 * @throws {Error} with the command that installs it, if it is missing.
 */
export function findTool(program) {
  const file = locate(program)
  if (file) return file
  const name = Object.keys(PACKAGES).find((each) => PACKAGES[each]?.programs.includes(program))
  const remedy = name ? `Put it on PATH, or install it with: node scripts/test-tools.mjs ${name}` : 'Put it on PATH.'
  throw new Error(`This test needs the program “${program}”, which is not installed. ${remedy}`)
}

/** Installs the packages that are missing, and returns the exit code. @param {string[]} names */
function install(names) {
  const wanted = Object.entries(PACKAGES).filter(([name]) => names.includes(name))
  if (names.length === 0 || wanted.length < new Set(names).size) {
    console.error(`Usage: node scripts/test-tools.mjs PACKAGE…\nThe packages are ${Object.keys(PACKAGES).join(', ')}.`)
    return 2
  }
  const missing = wanted.filter(([, { programs }]) => !programs.every(locate))
  if (missing.length === 0) return 0
  const micromamba = locate('micromamba')
  if (!micromamba) {
    const programs = missing.flatMap(([, { minVersion, programs }]) => programs.map((program) => `${program} ${minVersion} or later`))
    console.error(`Some tests need ${programs.join(', ')}.`)
    console.error('Put these programs on PATH, or install micromamba (https://mamba.readthedocs.io) and run this command again.')
    return 1
  }
  const command = existsSync(path.join(PREFIX, 'conda-meta')) ? 'install' : 'create'
  const specs = missing.map(([name, { minVersion }]) => `${name}>=${minVersion}`)
  const args = [command, '--yes', '--quiet', '--prefix', PREFIX, '--override-channels', '--channel', 'conda-forge', ...specs]
  return spawnSync(micromamba, args, { stdio: 'inherit' }).status ?? 1
}

if (process.argv[1] === import.meta.filename) process.exitCode = install(process.argv.slice(2))
