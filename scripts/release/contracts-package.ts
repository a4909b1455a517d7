import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import solc from 'solc'

interface Parameter {
  type: string
  indexed?: boolean
  components?: Parameter[]
}
interface AbiItem {
  type: string
  name?: string
  inputs?: Parameter[]
  outputs?: Parameter[]
  stateMutability?: string
}
interface CompilerOutput {
  errors?: { severity: string; formattedMessage: string }[]
  contracts: Record<string, Record<string, { abi: AbiItem[] }>>
}

const PACKAGE = 'phat-bricks-contracts/'

/** A contract that uses the internal functions of PhatReceiver, which no ABI shows. */
export const RECEIVER = `// SPDX-License-Identifier: UNLICENSED
pragma solidity ^0.8.4;

import {PhatReceiver} from "phat-bricks-contracts/PhatReceiver.sol";

contract Receiver is PhatReceiver {
    bytes32 public last;

    constructor(address forwarder_) PhatReceiver(forwarder_) {}

    function _onReport(Metadata memory metadata, bytes calldata report) internal override {
        last = keccak256(abi.encode(metadata.deployment, metadata.bundle, metadata.run, metadata.observedAtMs, report));
    }

    function _authorizeSetForwarder() internal view override onlyForwarder {}
}
`

function readSolidity(folder: string, prefix: string): [string, string][] {
  const files = readdirSync(folder).filter((name) => name.endsWith('.sol'))
  return files.map((name) => [`${PACKAGE}${prefix}${name}`, readFileSync(path.join(folder, name), 'utf8')])
}

const formatList = (parameters: Parameter[] = []): string =>
  `(${parameters.map(({ type, indexed, components }) => type.replace('tuple', formatList(components)) + (indexed ? ' indexed' : ''))})`

function formatItem({ type, name, inputs, outputs = [], stateMutability = 'nonpayable' }: AbiItem): string {
  const head = `${name ? `${type} ${name}` : type}${formatList(inputs)}`
  return [head, stateMutability === 'nonpayable' ? [] : stateMutability, outputs.length > 0 ? `returns ${formatList(outputs)}` : []]
    .flat()
    .join(' ')
}

/**
 * Compiles the Solidity package of the source tree at `root`, and returns the functions, events and errors of each contract.
 * @param dependents further sources by file name, which import the package
 * @throws if the package or a dependent does not compile
 */
export function describeContracts(
  root: string,
  dependents: Record<string, string> = { 'Receiver.sol': RECEIVER },
): Record<string, string[]> {
  const files = [
    ...readSolidity(path.join(root, 'packaging/contracts'), ''),
    ...readSolidity(path.join(root, 'engine/contracts/interfaces'), 'interfaces/'),
    ...readSolidity(path.join(root, 'packaging/contracts/mocks'), 'mocks/'),
    ...Object.entries(dependents),
  ]
  const sources = Object.fromEntries(files.map(([name, content]) => [name, { content }]))
  const input = { language: 'Solidity', sources, settings: { outputSelection: { '*': { '*': ['abi'] } } } }
  const { errors = [], contracts }: CompilerOutput = JSON.parse(solc.compile(JSON.stringify(input)))
  const failure = errors.find(({ severity }) => severity === 'error')
  if (failure) throw new Error(failure.formattedMessage)
  const packaged = Object.entries(contracts).filter(([file]) => file.startsWith(PACKAGE))
  return Object.fromEntries(
    packaged.flatMap(([file, named]) =>
      Object.entries(named).map(([name, { abi }]) => [`${file.slice(PACKAGE.length)}:${name}`, abi.map(formatItem).sort()]),
    ),
  )
}
