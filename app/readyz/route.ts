export { serveReadiness as GET } from '@/app/_server/monitoring/readiness'
