/** The help of `phat confirm`. */
export const help = `phat confirm SOURCE [CHOICES] [SOURCE [CHOICES]]… [-o OUT] [--recipe] [--name NAME] [--every 1h] [--min-sources N]
phat confirm WORKFLOW [--reader ID] SOURCE [CHOICES]… [--write | -o OUT]
phat confirm WORKFLOW [--reader ID] [--source NAME] [CHOICES] [--write | -o OUT]

Shows a source’s response, and what a run would read from it. The command proposes the settings that you do not give, and asks where it is unsure. A SOURCE is a URL, a file with a saved response, or a contract as CHAIN:ADDRESS, such as eip155:1:0x…. Sources after a WORKFLOW are added to its Sources brick.
In a WORKFLOW, the reader is the brick that reads the response. The command starts from that brick’s settings, and shows how the source has changed since you confirmed it.
An option applies to the source before it, or to all sources if it comes first.
-o, --out      write a feed with guards to OUT. With several sources, the feed compares them and takes their median
--recipe       build the feed as the editor’s guide does: read a market price every minute, and write it when it moves by 0.5 % or after an hour
--every        how often the feed runs; by default, every hour, or as --recipe says
--name         what the number is, such as "Gold in USD". It names the value and the feed
--source       the name of a source. In a WORKFLOW, the name or number of the one to confirm in a Sources brick
--min-sources  how many sources must answer; by default, more than half, and at most three for a price
--max-spread   how far apart the sources may be, in percent; by default, 5. For values near zero, add --max-spread-abs DISTANCE
--invert       use 1 divided by the source’s number, such as USD/JPY among sources of JPY/USD; --no-invert undoes it
--pair         what the feed gives, such as TKN/USD; by default, an address’s token in USD
--quote        the currency that a source is in, or that a pool’s other token counts as. If it is not the pair’s, a Price oracle converts it
--write        confirm the reader in the workflow file, and add the guards that it lacks; --range replaces its range
--header       send "NAME: VALUE"; repeatable. The environment variable PHAT_SECRET_NAME is the value of {secret:NAME}.
--request      SETTING=VALUE sets any setting of HTTP fetch, and SETTING.NAME=VALUE an entry of a map; repeatable. To sign in, set:
               OAuth2: auth=oauth2, tokenUrl=URL, clientId=ID, authValue={secret:NAME}
               HMAC: auth=hmac, hmacText=TEXT, hmacHeaders.NAME={signature}, authValue={secret:NAME}
               a client certificate: clientCertificate={secret:NAME}
--redirect-host  follow a redirect to this host; repeatable
--opening-hours  when the source is open, in Pyth’s notation, such as "Europe/London;O,O,O,O,0000-2200,C,C;1225/C"
--response     read this saved response instead of making the request
--http-replay  use recorded responses, as in “phat dry-run”
--json         print {ok, sources, notes, warnings, objection, diagnostics, written}. Each source has its reader’s settings, or its questions.

In CHOICES, a FIELD is a column name or a path such as $.data[*].price. Options with “…” are repeatable, and --no-NAME means none, as in --no-time.
--value FIELD  --word WORD… (ranks the proposed values)  --as decimal|text|bool  --unit USD
--decimal-mark point|comma  --thousands-separator  --missing MARK…  --skip-missing
--time FIELD…  --date-order dmy|mdy|ymd  --time-zone Europe/Berlin
--date-line WORDS|title (which line dates a table, such as "Last updated")
--announced wait|use (whether a value that is dated ahead waits for its day)
--extra-hour last|repeated|unknown (which hour has the number 25 when the clocks go back)
--take one|newest|current|oldest|first|last|all  --where FIELD=TEXT…
--valid from-time|until-time|until-next  --end-time FIELD… (both for the current row)
--entry newest|same (if the rows are inside one of several dated entries: read the newest entry, or always the one you picked)
--table N (which table of a web page)
--label-by FIELD…  --include LABEL…  --leave-out LABEL…  --total LABEL  --total-field FIELD
--combine sum|mean|median|min|max|count
--changes none|added|same-count|any (how the set of rows may change: not at all, by new rows, by other rows of the same number, or in any way)
--check FIELD… (must keep its text)  --when FIELD=TEXT… (no value until then)
--final (with --when: a result that no longer changes; --no-final for a live value)
--publishes continuously|hourly|daily|working-days|weekly|monthly|quarterly|yearly
--max-age 3h  --range MIN..MAX (write a negative one as --range=-5..5)
--range proposed (replace the range of a workflow’s source with a new proposal)
--format json|csv|xml  --delimiter comma|semicolon|tab|pipe|spaces  --header-row N (0 for none)

An address may be a token, a pool of Uniswap v3’s kind, a Curve stable pool, a vault, a staking contract or another oracle’s feed. Chains are read as in “phat dry-run”. Its CHOICES are:
--chain eip155:1 (for an address without its chain)  --rpc URL… (a node of that chain)
--select ADDRESS|EXCHANGE… (replaces the proposed pools, exchanges and rates)
--lower-of-both (compares rates and market prices apart, and uses the lower result)
--token ADDRESS (which token of a pool to price)
--call "getRate()"  --argument N  --decimals N (for a rate that is not recognised)
--min-depth AMOUNT  --window 30m (for pools)  --margin PERCENT  --yearly-growth PERCENT (for rates)
--max-age 1h (for exchanges and feeds)  --sequencer ADDRESS (for a feed on a rollup)
--range proposed (in a WORKFLOW: give a pool a new min depth, or accept a rate above its limit)

If Safe calls pays a list in the WORKFLOW, the command shows what each row would pay, and confirms the list for that brick’s token. Its CHOICES are:
--id COLUMN  --recipient COLUMN  --amount COLUMN  --list PATH (in a JSON response)
--rounds form (no ids: you name each round, and the trigger becomes a Form)  --round-field COLUMN (a column names it)  --rounds none
--currency USD (what the token is in; separate several spellings with commas)  --currency-field COLUMN
--id-case lower|upper|mixed  --no-line-break (the file never ends with one)  --decimal-mark  --delimiter  --header-row

Exit 0: no question is open. Only then does the command write a file.
Exit 1 has one of these causes:
- A question is open, or the sources do not match each other.
- The value is outside the workflow’s range, or a rate is above its limit.
- The source has changed, and you have not confirmed it again.
- The resulting workflow does not compile.
Exit 3: the request failed, the address cannot be used, or the choices do not fit the response.`
