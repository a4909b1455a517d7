import { formerOwnerOf, type OwnerAct } from '@/engine/core'

const ACTIONS: Record<OwnerAct['action'], string> = {
  deploy: 'Deploy',
  upgrade: 'New version',
  pause: 'Pause',
  resume: 'Resume',
  close: 'Close',
  run: 'Run now',
  retry: 'Sign a call again',
  release: 'Release held values',
  transfer: 'Move to this installation',
}

/** Names what a proposal asks for, in a few words. */
export const titleOfAct = (act: OwnerAct): string => (formerOwnerOf(act) ? 'New owner' : ACTIONS[act.action])
