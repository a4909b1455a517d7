import type { DeploymentTarget, MovableControl } from '@/app/_schemas'

/** Whether two addresses are the same, whatever their case. */
export const isSameAccount = (a: string | null, b: string | null): boolean => a?.toLowerCase() === b?.toLowerCase()

/** Returns the writer that a target must have to accept the deployment’s values: its group, or else the forwarder. */
export const writerOf = ({ group, forwarder }: Pick<DeploymentTarget, 'group' | 'forwarder'>) => group ?? forwarder

/** Returns a contract’s proposed move. A proposal of the current writer and controller is a withdrawal, and counts as none. */
export const proposedMove = ({ writer, controller, pendingMove: move }: MovableControl): MovableControl['pendingMove'] =>
  move && isSameAccount(move.writer, writer) && isSameAccount(move.controller, controller) ? null : move
