import { closeSync, ftruncateSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs'
import { replaceFile } from './atomic-write.mjs'

const RETRY_MS = 2_000

/** @param {string} file @returns {Record<string, any>} empty when missing or damaged */
export function readJson(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    return {}
  }
}

/** On a full disk it is written in the room that it has. @param {string} file @param {string} text */
function replace(file, text) {
  try {
    replaceFile(file, text, { flush: false })
  } catch {
    const own = openSync(file, 'r+')
    try {
      writeSync(own, text, 0)
      ftruncateSync(own, Buffer.byteLength(text))
    } finally {
      closeSync(own)
    }
  }
}

/**
 * A small JSON file that no full or read-only disk can stop: what could not be written is kept, and written once it can be.
 * @param {string} file
 */
export function openKeptJson(file, retryMs = RETRY_MS) {
  /** @type {Record<string, any> | undefined} */
  let unwritten
  /** @type {NodeJS.Timeout | undefined} */
  let retry

  function attempt() {
    clearTimeout(retry)
    try {
      replace(file, `${JSON.stringify(unwritten, null, 2)}\n`)
      unwritten = undefined
    } catch {
      retry = setTimeout(attempt, retryMs)
      retry.unref()
    }
  }

  return {
    read: () => unwritten ?? readJson(file),
    /** @param {Record<string, any>} value */
    write(value) {
      unwritten = value
      attempt()
    },
    remove() {
      clearTimeout(retry)
      unwritten = undefined
      try {
        rmSync(file, { force: true })
      } catch {
        // On a read-only disk it stays; who reads it looks whether it is still true.
      }
    },
  }
}
