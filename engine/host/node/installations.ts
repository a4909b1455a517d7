import type { NodeFolder } from './folder'
import { type NodeSettings, saveSettings } from './settings'

/** Tells an operator what it means that the node is connected to an installation that it does not know. */
export const GUEST_NOTE = 'The node is a guest there, and runs nothing until an owner transfers a deployment to it with “phat recover”.'

/** The installations that a node knows: the one that it met first, and those to which owners have transferred deployments. */
export function openInstallations(folder: Pick<NodeFolder, 'paths'>, initial: NodeSettings) {
  let settings = initial
  const isKnown = (id: string | undefined): boolean => id !== undefined && [settings.instance, ...(settings.adopted ?? [])].includes(id)
  function save(change: Partial<NodeSettings>) {
    saveSettings(folder, { ...settings, ...change })
    settings = { ...settings, ...change }
  }
  return {
    isKnown,
    /** Trusts the first installation that the node meets. It has no effect later. */
    pin(id: string): void {
      if (settings.instance === undefined) save({ instance: id })
    },
    /** Adds an installation, and returns whether it was new. */
    adopt(id: string): boolean {
      if (isKnown(id)) return false
      save({ adopted: [...(settings.adopted ?? []), id] })
      return true
    },
  }
}
