export { migrateRequestTrigger as migrate } from '../kit/watch/migrate'
