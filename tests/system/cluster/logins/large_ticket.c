// Stores a service ticket with that many bytes of authorization data, as Active Directory gives to a member of many groups.
// usage: large_ticket PRINCIPAL BYTES
#include <assert.h>
#include <krb5.h>
#include <stdlib.h>

int main(int count, char** words) {
  krb5_context context;
  krb5_ccache cache;
  krb5_creds wanted = {0}, *ticket;
  assert(count == 3);
  // Negative types are for local use (RFC 4120, section 5.2.6).
  krb5_authdata groups = {.ad_type = -1, .length = atoi(words[2]), .contents = calloc(atoi(words[2]), 1)}, *list[] = {&groups, NULL};
  wanted.authdata = list;
  if (krb5_init_context(&context) || krb5_cc_default(context, &cache) || krb5_cc_get_principal(context, cache, &wanted.client) ||
      krb5_parse_name(context, words[1], &wanted.server) || krb5_get_credentials(context, KRB5_GC_NO_STORE, cache, &wanted, &ticket))
    return 1;
  assert(ticket->ticket.length > groups.length);
  // A client finds only a ticket that is stored without the request's data.
  ticket->authdata = NULL;
  return krb5_cc_store_cred(context, cache, ticket) != 0;
}
