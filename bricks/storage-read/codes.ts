/** The explanations of the brick’s error codes. `phat verify` raises the same codes when it reads from a gateway. */
export const codes = {
  hash_mismatch: {
    title: 'The content does not match its hash',
    cause: 'The content from the store or gateway does not match the expected SHA-256 hash, the CID or the Arweave ID.',
    remedy: 'Try another gateway or store. If the content was changed on purpose, update the hash or ID.',
  },
  content_unproven: {
    title: 'The content cannot be verified',
    cause:
      'The content could not be checked against its CID. The gateway sent a plain file instead of a verifiable archive (CAR), and no standard way of hashing that file gives the CID.',
    remedy: 'Use a gateway that serves CARs, such as your own IPFS node.',
  },
  content_malformed: {
    title: 'The IPFS file is malformed',
    cause: 'The blocks match the CID, but they are not a valid UnixFS file, declare a wrong size, or number more than 50,000.',
    remedy: 'Add the file again with the defaults of “ipfs add”, and use that CID.',
  },
  path_not_found: {
    title: 'The path does not exist',
    cause: 'The IPFS folder has no entry of that name.',
    remedy: 'Check the path with “ipfs ls”. Names are case-sensitive.',
  },
  not_a_file: {
    title: 'The CID is not a file',
    cause: 'The CID or path refers to a folder or a symbolic link.',
    remedy: 'Enter the path of a file, as in CID/file.json.',
  },
  bad_cid: {
    title: 'The CID is invalid',
    cause: 'The text is not a valid IPFS content ID, or its path is invalid.',
    remedy: 'Enter a CID such as bafkrei… or Qm…, optionally with a path.',
  },
  cid_unsupported: {
    title: 'The CID is not supported',
    cause: 'The CID uses a hash other than sha2-256, or a codec that is not a file.',
    remedy: 'Add the file with the defaults of “ipfs add”, and use that CID.',
  },
  bad_arweave_id: {
    title: 'The Arweave ID is invalid',
    cause: 'The text is not the 43 characters of a data item’s or transaction’s ID.',
    remedy: 'Enter the file’s own ID. ArNS names and paths in a manifest are not supported.',
  },
  arweave_not_indexed: {
    title: 'The Arweave item is not indexed',
    cause: 'The gateway’s GraphQL index does not have the item’s signature. The upload is recent, or the ID does not exist.',
    remedy: 'Check the ID, try again later, or add another gateway.',
  },
  arweave_unsupported: {
    title: 'The Arweave signature type is not supported',
    cause: 'Only data items of signature types 1 to 4 and RSA transactions of format 2 can be verified.',
    remedy: 'Upload the file again as a data item that is signed with an Arweave, Ethereum or Solana key.',
  },
  gateway_bad_response: {
    title: 'The Arweave gateway’s response is invalid',
    cause: 'The gateway’s /graphql route reported an error, or did not respond with GraphQL.',
    remedy: 'Check that the URL is an Arweave gateway, or use another gateway.',
  },
  gateway_missing: {
    title: 'No IPFS gateway is set',
    cause: 'IPFS content is read through a gateway, and no public gateway is reliable enough to be the default.',
    remedy: 'Enter the gateway of your pinning service or of your own IPFS node.',
  },
  gateway_retired: {
    title: 'The IPFS gateway is retired',
    cause: 'ipfs.io and dweb.link have served only browsers since 21 September 2026.',
    remedy: 'Enter the gateway of your pinning service or of your own IPFS node, and deploy the workflow again.',
  },
  too_many_gateways: {
    title: 'Too many gateways',
    cause: 'One read can use at most 5 gateways.',
    remedy: 'Remove the least reliable gateways.',
  },
  bad_hash: {
    title: 'The SHA-256 hash is invalid',
    cause: 'The expected hash is not 64 hex digits.',
    remedy: 'Copy it from the output of sha256sum, with or without 0x.',
  },
}
