/** The balance that a new owner starts with, in test PHA. */
export const STARTING_BALANCE_PHA = 10_000

/** The stake of a new deployment, in test PHA. It may overdraw the owner’s balance, so that simulated money never blocks a deployment. */
export const DEFAULT_STAKE_PHA = 1_000

/** The most that an owner can stake on one deployment, which may already lock `currentPha`. */
export const maxStakePha = (balancePha: number, currentPha = 0): number => Math.max(DEFAULT_STAKE_PHA, balancePha + currentPha)

/** Whether a stake is accepted whatever the balance is. A transfer cannot lower its stake, so it may have any that an owner can afford. */
export const mayOverdraw = (action: string, stakePha: number): boolean =>
  stakePha <= (action === 'transfer' ? STARTING_BALANCE_PHA : DEFAULT_STAKE_PHA)
