"""What Schemathesis has to be told of this API: how to send CSV, and not to revoke the key that it uses."""

import itertools
import os
import re

import hypothesis
import schemathesis
from hypothesis import strategies as st

# Schemathesis sets a target for every case, and the optimizer of Hypothesis 6.179.0 then crashes on some seeds.
hypothesis.target = lambda observation, *, label="": observation

# Rows that can be read; what can't be is left to the project's own tests.
ROWS = st.sampled_from(
    [
        "number,cnam\n+12127360001,ANNA\n",
        "number\nnonsense\n",
        "number\n2127360002\n+12127360003\n",
    ]
)
schemathesis.openapi.media_type("text/csv", ROWS.map(str.encode))

SERIAL = itertools.count()
VALID_BLOCK = re.compile(r"1[0-9]{6}(-[0-9])?\Z")
OWN_KEY = os.environ["E164_API_KEY_ID"]


@schemathesis.hook
def filter_case(context, case):
    # A PBX's lookup accepts any caller ID and has empty errors, which OpenAPI can't state for one parameter value.
    if case.operation.path.endswith("/cnam") and "text" in str((case.query or {}).get("format")):
        return False
    own = (case.path_parameters or {}).get("id") == OWN_KEY
    return not (own and case.method in ("PATCH", "DELETE", "POST"))


@schemathesis.hook
def map_body(context, body):
    """Another record for each request: one that is changed all the time asks for If-Match (429 too-many-changes)."""
    operation = context.operation
    if operation is None or operation.method.upper() != "POST" or not isinstance(body, dict):
        return body
    serial = next(SERIAL)
    if operation.path == "/v1/accounts" and isinstance(body.get("mail"), str):
        return {**body, "mail": f"person-{serial}@carrier.example"}
    if operation.path == "/v1/blocks" and VALID_BLOCK.match(str(body.get("block"))):
        return {**body, "block": f"1212{200 + serial % 700}-{serial // 700 % 10}"}
    return body
