import { BlockList, isIP } from 'node:net'

/**
 * IPv4 ranges that the SSRF guard blocks: IANA’s special-purpose ranges, which contain no public server, and 168.63.129.16, which is
 * Azure’s metadata address.
 */
const SPECIAL_V4 = [
  ['0.0.0.0', 8],
  ['10.0.0.0', 8],
  ['100.64.0.0', 10],
  ['127.0.0.0', 8],
  ['168.63.129.16', 32],
  ['169.254.0.0', 16],
  ['172.16.0.0', 12],
  ['192.0.0.0', 24],
  ['192.0.2.0', 24],
  ['192.88.99.0', 24],
  ['192.168.0.0', 16],
  ['198.18.0.0', 15],
  ['198.51.100.0', 24],
  ['203.0.113.0', 24],
  ['224.0.0.0', 4],
  ['240.0.0.0', 4],
] as const

/** Ranges inside the global unicast range 2000::/3 that are blocked too: protocol assignments and Teredo, documentation, and 6to4. */
const SPECIAL_V6 = [
  ['2001::', 23],
  ['2001:db8::', 32],
  ['2002::', 16],
  ['3fff::', 20],
] as const

const special = new BlockList()
for (const [network, prefix] of SPECIAL_V4) special.addSubnet(network, prefix, 'ipv4')
for (const [network, prefix] of SPECIAL_V6) special.addSubnet(network, prefix, 'ipv6')

const globalV6 = new BlockList()
globalV6.addSubnet('2000::', 3, 'ipv6')

/**
 * Whether an IP address is on the public internet. Every IPv6 address outside 2000::/3 counts as private, which covers IPv4-mapped, NAT64
 * (64:ff9b::/96, 64:ff9b:1::/48), link-local and unique-local addresses.
 */
export function isPublicAddress(ip: string): boolean {
  const version = isIP(ip)
  if (version === 4) return !special.check(ip, 'ipv4')
  return version === 6 && globalV6.check(ip, 'ipv6') && !special.check(ip, 'ipv6')
}
