export { serveMetrics as GET } from '@/app/_server/monitoring/metrics'
