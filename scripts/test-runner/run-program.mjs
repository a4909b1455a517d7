import { spawn } from 'node:child_process'
import path from 'node:path'

/**
 * @typedef {{ name: string, args: string[], env?: Record<string, string> }} Program a Node script with its arguments
 * @typedef {{ name: string, code: number, seconds: number, output: string }} Outcome
 */

const root = path.resolve(import.meta.dirname, '../..')

/**
 * Runs a program from the repository's root and collects what it prints.
 * @param {Program} program @param {(text: string) => void} [onOutput] receives the output as it arrives
 * @returns {Promise<Outcome>}
 */
export function runProgram({ name, args, env = {} }, onOutput) {
  const startMs = performance.now()
  const child = spawn(process.execPath, args, { cwd: root, env: { ...process.env, ...env }, stdio: ['ignore', 'pipe', 'pipe'] })
  let output = ''
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text) => {
      output += text
      onOutput?.(text)
    })
  }
  return new Promise((resolve) => {
    const end = (/** @type {number} */ code) => resolve({ name, code, seconds: (performance.now() - startMs) / 1000, output })
    child.once('error', (error) => {
      output += error.message
      end(1)
    })
    child.once('close', (code) => end(code ?? 1))
  })
}

/** Prints one row of the table of results. @param {string} name @param {string} result @param {number} seconds */
export function printRow(name, result, seconds) {
  console.log(`${name.padEnd(28)}${result.padEnd(30)}${seconds.toFixed(1).padStart(7)} s`)
}
