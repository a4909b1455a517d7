export { callInThread } from './call-in-thread'
export { createNetworkPlayer } from './create-network-player'
export { createWorkers, type ThreadedWorkers, type WorkerThreadsOptions } from './create-workers'
export { serveCalls } from './serve'
