// Installs this folder's packages and compiles the consumers, unless the result is cached. Prints the path of the result.
// Each process works in a temporary folder and publishes the result with an atomic rename, so concurrent test files need no lock.
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'

/** The sources by compiler version, relative to `src/v0.8` of `@chainlink/contracts`. Each file is named after its contract. */
const SOURCES = {
  '0.8.19': [
    'automation/upkeeps/EthBalanceMonitor.sol',
    'functions/v1_0_0/example/FunctionsClientExample.sol',
    'l2ep/test/FeedConsumer.sol',
    'operatorforwarder/Operator.sol',
    'operatorforwarder/test/testhelpers/BasicConsumer.sol',
    'shared/token/ERC677/LinkToken.sol',
    'vrf/dev/testhelpers/VRFV2PlusConsumerExample.sol',
  ],
  '0.8.24': ['keystone/KeystoneFeedsConsumer.sol'],
}
/** Safe publishes its contracts compiled. These paths are relative to its `build/artifacts/contracts`. */
const SAFE_ARTIFACTS = [
  'Safe.sol/Safe.json',
  'SafeL2.sol/SafeL2.json',
  'proxies/SafeProxyFactory.sol/SafeProxyFactory.json',
  'libraries/MultiSendCallOnly.sol/MultiSendCallOnly.json',
]
/** The packages of Safe 1.5.0 and 1.4.1, each with the suffix that its contracts’ names get here. */
const SAFE_PACKAGES = { 'safe-smart-account': '', 'safe-contracts': '141' }
const PACKAGE_FILES = ['package.json', 'package-lock.json', '.npmrc']

/** @param {string} dir */
function install(dir) {
  for (const file of PACKAGE_FILES) copyFileSync(path.join(import.meta.dirname, file), path.join(dir, file))
  // The log level hides a warning that the package wants Node.js 22. None of its JavaScript runs.
  const args = ['ci', '--prefer-offline', '--loglevel=error']
  execFileSync('npm', args, { cwd: dir, stdio: ['ignore', 'ignore', 'inherit'], shell: process.platform === 'win32' })
}

/** Returns `[name, { abi, bytecode }]` for each file. @param {string} dir @param {string} version @param {string[]} files */
function compile(dir, version, files) {
  /** The sources import `@openzeppelin/contracts@4.8.3/…`, which the package installs as `contracts-4.8.3`. @param {string} file */
  const read = (file) => {
    const inPackage = file.startsWith('@') ? file.replace('/contracts@', '/contracts-') : `@chainlink/contracts/src/v0.8/${file}`
    return readFileSync(path.join(dir, 'node_modules', inPackage), 'utf8')
  }
  const outputSelection = Object.fromEntries(files.map((file) => [file, { '*': ['abi', 'evm.bytecode.object'] }]))
  const sources = Object.fromEntries(files.map((file) => [file, { content: read(file) }]))
  const input = { language: 'Solidity', sources, settings: { optimizer: { enabled: true }, outputSelection } }
  const solc = createRequire(path.join(dir, 'package.json'))(`solc-${version}`)
  const output = JSON.parse(solc.compile(JSON.stringify(input), { import: (/** @type {string} */ file) => ({ contents: read(file) }) }))
  for (const { severity, formattedMessage } of output.errors ?? []) if (severity === 'error') throw new Error(formattedMessage)
  return files.map((file) => {
    const name = path.basename(file, '.sol')
    const { abi, evm } = output.contracts[file][name]
    return [name, { abi, bytecode: `0x${evm.bytecode.object}` }]
  })
}

/** Returns `[name, { abi, bytecode }]` for each of Safe’s contracts. @param {string} dir */
const readSafeArtifacts = (dir) =>
  Object.entries(SAFE_PACKAGES).flatMap(([name, suffix]) =>
    SAFE_ARTIFACTS.map((file) => {
      const artifact = path.join(dir, 'node_modules/@safe-global', name, 'build/artifacts/contracts', file)
      const { contractName, abi, bytecode } = JSON.parse(readFileSync(artifact, 'utf8'))
      return [contractName + suffix, { abi, bytecode }]
    }),
  )

const hash = createHash('sha256')
for (const file of [...PACKAGE_FILES, 'build.mjs']) hash.update(readFileSync(path.join(import.meta.dirname, file)))
const cacheDir = path.resolve(import.meta.dirname, '../../.cache/consumers')
const result = path.join(cacheDir, `${hash.digest('hex')}.json`)

if (!existsSync(result)) {
  mkdirSync(cacheDir, { recursive: true })
  const dir = mkdtempSync(path.join(cacheDir, 'build-'))
  try {
    install(dir)
    const contracts = Object.entries(SOURCES).flatMap(([version, files]) => compile(dir, version, files))
    const safe = readSafeArtifacts(dir)
    writeFileSync(path.join(dir, 'result.json'), JSON.stringify(Object.fromEntries([...contracts, ...safe])))
    renameSync(path.join(dir, 'result.json'), result)
  } finally {
    rmSync(dir, { recursive: true, force: true })
  }
}
console.log(result)
