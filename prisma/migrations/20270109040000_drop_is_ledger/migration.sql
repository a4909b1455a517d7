-- installation only
ALTER TABLE "approver_key" DROP COLUMN "is_ledger";
