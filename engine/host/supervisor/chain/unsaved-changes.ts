import { existsSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'

const SAVE_STATES = ['all-saved', 'unsaved-blocks', 'unsaved-state'] as const

/** What the chain holds that is not on disk: nothing, blocks for the journal, or changes that only a snapshot can store. */
export type SaveState = (typeof SAVE_STATES)[number]

/**
 * Opens the marker that tells the next start whether changes were lost, however this process ends. It is an empty file whose name is the
 * state. A rename needs no free space, so the marker also works on a full disk, which is when saving fails.
 */
export function openSaveMarker(dir: string) {
  const files: Record<SaveState, string> = {
    'all-saved': path.join(dir, 'all-saved'),
    'unsaved-blocks': path.join(dir, 'unsaved-blocks'),
    'unsaved-state': path.join(dir, 'unsaved-state'),
  }
  let onDisk = SAVE_STATES.find((state) => existsSync(files[state]))
  return {
    /** The state in which the previous process ended. */
    previous: onDisk ?? 'all-saved',
    set(state: SaveState) {
      if (state === onDisk) return
      try {
        if (onDisk) renameSync(files[onDisk], files[state])
        else writeFileSync(files[state], '', { mode: 0o600 })
        onDisk = state
      } catch {
        // The chain must keep running on a read-only disk. The next call tries again, and the warning at shutdown needs no marker.
      }
    },
  }
}

/** Tells the user what is lost, and what to do. @param savedBlock the newest block on disk */
export function describeLoss(state: Exclude<SaveState, 'all-saved'>, savedBlock: number): string {
  const lost = `Any blocks after ${savedBlock} are lost, with their transactions.`
  return state === 'unsaved-blocks'
    ? `${lost} Send your latest transactions again if they have no receipt.`
    : `${lost} So are the changes since the last snapshot that no block records, such as balances set with anvil_setBalance and transactions of impersonated accounts. Make those changes again, and resend transactions that have no receipt.`
}
