import { describeRecoverability } from '../../protocol/health/describe-recoverability'
import { oneLine } from '../terminal/safe-console'
import type { Deployment } from './find-deployment'

/** Says which deployments on nodes would survive the loss of their installation, and why the others would not. It leaves stdout alone. */
export function printRecoverability(deployments: readonly Pick<Deployment, 'name' | 'recovery'>[]): void {
  const count = deployments.filter(({ recovery }) => recovery?.state === 'recoverable').length
  const onNodes = deployments.flatMap(({ name, recovery }) => (recovery ? [{ name, recovery }] : []))
  if (onNodes.length > 1) console.error(`${count} of ${onNodes.length} deployments on nodes would survive the loss of this installation.`)
  for (const { name, recovery } of onNodes) {
    if (recovery.state === 'recoverable' && onNodes.length > 1) continue
    console.error(oneLine(describeRecoverability(`${recovery.state === 'unrecoverable' ? 'Warning: ' : ''}“${name}”`, recovery)))
    for (const { message, remedy } of recovery.problems) console.error(`  ${oneLine(`${message} ${remedy}`)}`)
  }
}
