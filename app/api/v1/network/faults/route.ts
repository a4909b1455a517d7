import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getWorkerFaults, saveWorkerFaults } from '@/app/_server/network/worker-faults'

export const GET = handle(routes.getWorkerFaults, getWorkerFaults)
export const PUT = handle(routes.saveWorkerFaults, saveWorkerFaults)
