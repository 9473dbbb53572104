"""Runs docs/guides/PYTHON.md against a demo node: generates the client, and runs the example with it.

Usage: test_client.py DEMO_JSON. scripts/test-api starts the node and runs this file with the generator on the PATH.
"""

import importlib
import json
import os
import pkgutil
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import httpx

SECTION = (Path(__file__).resolve().parents[2] / "docs/guides/PYTHON.md").read_text()
DEMO = json.loads(Path(sys.argv.pop(1)).read_text())
NODE = DEMO["nodes"][0]["api"]


def block(language):
    """Returns the section's only code block in this language, with the address of the test's node."""
    (code,) = re.findall(rf"^```{language}\n(.*?)^```", SECTION, re.MULTILINE | re.DOTALL)
    return code.replace("http://127.0.0.1:8441", NODE)


def api(method, path, ocn, **body):
    """Sends a request with a carrier's API key, without the generated client."""
    key = next(carrier["apiKey"] for carrier in DEMO["carriers"] if carrier["ocn"] == ocn)
    response = httpx.request(method, NODE + path, headers={"Authorization": f"Bearer {key}"}, json=body or None)
    return response.raise_for_status().json()


def letters(name):
    """Returns a name in a form that is the same in the document and in the generated code."""
    return re.sub("[^a-z0-9]", "", name.lower())


class GeneratedClient(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = cls.enterClassContext(tempfile.TemporaryDirectory())
        # Without an index, pip fails if the page names another version than the one that scripts/test-api installed.
        environment = {**os.environ, "PIP_NO_INDEX": "1", "PIP_DISABLE_PIP_VERSION_CHECK": "1"}
        cls.output = cls.run_program(["bash", "-ec", block("shell")], environment)
        sys.path.insert(0, cls.folder)

    @classmethod
    def run_program(cls, command, environment):
        result = subprocess.run(
            command, cwd=cls.folder, env=environment, capture_output=True, text=True, timeout=600, check=False
        )
        if result.returncode != 0:
            raise AssertionError(f"{command[0]} exited with {result.returncode}:\n{result.stdout}{result.stderr}")
        return result.stdout + result.stderr

    def test_the_generator_prints_no_warning(self):
        self.assertNotRegex(self.output, "(?i)warning")

    def test_every_endpoint_and_model_is_generated_and_can_be_imported(self):
        document = httpx.get(NODE + "/v1/openapi.json").json()
        package = importlib.import_module("e164_client")
        modules = [module.name for module in pkgutil.walk_packages(package.__path__, "e164_client.")]
        for module in modules:
            importlib.import_module(module)

        operations = {
            letters(operation["operationId"])
            for path in document["paths"].values()
            for method, operation in path.items()
            if method != "parameters"
        }
        endpoints = {letters(module.split(".")[-1]) for module in modules if module.startswith("e164_client.api.")}
        self.assertEqual(operations - endpoints, set())

        models = {letters(name) for name in importlib.import_module("e164_client.models").__all__}
        self.assertEqual({letters(name) for name in document["components"]["schemas"]} - models, set())

    def test_the_example_logs_in_allocates_pages_and_ports(self):
        api("POST", "/v1/numbers/+12127360100/allocate", "073H")
        pin = api("POST", "/v1/numbers/+12127360100/pin", "073H")["pin"]
        password = next(user["password"] for user in DEMO["accounts"] if user.get("mail") == "carrier@demo.example")

        environment = {**os.environ, "E164_PASSWORD": password, "PORTING_PIN": pin}
        self.assertEqual(self.run_program([sys.executable, "-c", block("python")], environment), block("text"))
        self.assertEqual(api("GET", "/v1/numbers/+12127360100", "9104")["ocn"], "9104")

    def test_values_and_records_of_a_later_release_are_read(self):
        headers = {"Authorization": "Bearer " + DEMO["apiKeys"]["systemAdministrator"]}
        models = importlib.import_module("e164_client.models")
        change = httpx.get(NODE + "/v1/changes?kind=apiKey", headers=headers).raise_for_status().json()["items"][0]

        key = models.APIKey.from_dict({**change["record"], "role": "laterRole", "scopes": ["laterOperation"]})
        self.assertEqual((key.role, key.scopes), ("laterRole", ["laterOperation"]))
        later = {"kind": "laterKind", "operation": "laterOperation", "record": {"later": 1}}
        read = models.Change.from_dict({**change, **later}).to_dict()
        self.assertEqual({name: read[name] for name in later}, later)

    def test_files_are_sent_and_received(self):
        key = DEMO["apiKeys"]["systemAdministrator"]
        client = importlib.import_module("e164_client").AuthenticatedClient(NODE, token=key)
        file = importlib.import_module("e164_client.types").File(b"number,ocn\n+12127360200,6529\n")
        importlib.import_module("e164_client.api.numbers.post_v1_numbers_import").sync(client=client, body=file)
        export = importlib.import_module("e164_client.api.numbers.get_v1_numbers_export").sync(client=client, ocn="6529")
        self.assertIn(b"+12127360200", export.payload.read())


if __name__ == "__main__":
    unittest.main()
