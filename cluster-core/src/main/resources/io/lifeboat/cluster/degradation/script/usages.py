"""Finds the places where a policy uses a field or a constant, for WarningRules to judge.

The tree may be one that the gate refuses. It is only read, never compiled.
"""

import _ast as ast

COLLECTIONS = (ast.Tuple, ast.List, ast.Set)


class UsageFinder:
    def __init__(self, nodes, fields):
        """fields: the names of the fields, by the name of their parameter."""
        self.fields = fields
        self.usages = []
        stores = {}
        for node in nodes:
            if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store):
                stores[node.id] = stores.get(node.id, 0) + 1
        self.aliases = {}
        for node in nodes:
            if isinstance(node, (ast.Assign, ast.AnnAssign)):
                for target in node.targets if isinstance(node, ast.Assign) else (node.target,):
                    if isinstance(target, ast.Name) and stores[target.id] == 1:
                        self.aliases[target.id] = node.value

    def resolve(self, node):
        """What a name that is assigned once stands for."""
        seen = set()
        while isinstance(node, ast.Name) and node.id in self.aliases and node.id not in seen:
            seen.add(node.id)
            node = self.aliases[node.id]
        return node

    def field(self, node):
        node = self.resolve(node)
        if isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name):
            if node.attr in self.fields.get(node.value.id, ()):
                return node.attr
        return None

    def literal(self, node):
        node = self.resolve(node)
        value = node.value if isinstance(node, (ast.Constant, ast.MatchSingleton)) else None
        if type(value) is int:
            return float(value)
        return value if type(value) in (str, float, bool) else None

    def add(self, kind, field, value, at):
        self.usages.append((kind, field, value, at.lineno, at.col_offset + 1))

    def add_pair(self, kind, field, constant, at=None):
        name, value = self.field(field), self.literal(constant)
        if name and value is not None:
            self.add(kind, name, value, at or constant)

    def visit(self, node):
        if isinstance(node, ast.Compare):
            for left, operator, right in zip([node.left] + node.comparators, node.ops, node.comparators):
                self.compare(left, operator, right)
        elif isinstance(node, ast.BoolOp):
            for left, right in zip(node.values, node.values[1:]):
                self.joined(left, isinstance(node.op, ast.Or), right)
        elif isinstance(node, ast.Match):
            for case in node.cases:
                self.pattern(node.subject, case.pattern)
        elif isinstance(node, ast.Return):
            self.result(node.value)

    def compare(self, left, operator, right):
        if isinstance(operator, (ast.In, ast.NotIn)):
            self.membership(left, right)
            return
        if isinstance(operator, (ast.Is, ast.IsNot)):
            for side in (right, left):
                if type(self.literal(side)) in (str, float):
                    self.add('IDENTITY', '', '', side)
                    break
        kind = 'ORDER' if isinstance(operator, (ast.Lt, ast.LtE, ast.Gt, ast.GtE)) else 'EQUALITY'
        self.add_pair(kind, left, right)
        self.add_pair(kind, right, left)
        self.alternatives(left, right)

    def alternatives(self, left, right):
        """r.kind == ("WRITE" or "SCAN")"""
        if isinstance(right, ast.BoolOp) and isinstance(right.op, ast.Or) and self.literal(right.values[0]):
            for value in right.values[1:]:
                self.add_pair('BARE_ALTERNATIVE', left, value)

    def membership(self, left, right):
        collection = self.resolve(right)
        if isinstance(collection, COLLECTIONS):
            for element in collection.elts:
                self.add_pair('EQUALITY', left, element, element if collection is right else right)
        else:
            self.add_pair('FIELD_IN_TEXT', left, right)
            self.add_pair('TEXT_IN_FIELD', right, left)
            self.alternatives(left, right)

    def simple_comparison(self, node):
        """(type of the operator, field, constant) of a comparison like r.kind == "SCAN"."""
        if isinstance(node, ast.Compare) and len(node.ops) == 1:
            for field, constant in ((node.left, node.comparators[0]), (node.comparators[0], node.left)):
                if self.field(field) and self.literal(constant) is not None:
                    return type(node.ops[0]), field, constant
        return None, None, None

    def joined(self, left, is_or, right):
        operator, field, constant = self.simple_comparison(left)
        if operator and is_or:
            self.add_pair('BARE_ALTERNATIVE', field, right)
        other_operator, other_field, other = self.simple_comparison(right)
        if (operator is other_operator is (ast.NotEq if is_or else ast.Eq)
                and self.field(field) == self.field(other_field)
                and self.literal(constant) != self.literal(other)):
            self.add_pair('CONSTANT_CONDITION', field, other)

    def pattern(self, subject, node):
        if isinstance(node, ast.MatchOr):
            for each in node.patterns:
                self.pattern(subject, each)
        else:
            self.add_pair('EQUALITY', subject, node.value if isinstance(node, ast.MatchValue) else node)

    def result(self, node):
        if isinstance(node, ast.IfExp):
            self.result(node.body)
            self.result(node.orelse)
        elif isinstance(node, ast.BoolOp):
            self.result(node.values[-1])
        elif type(self.literal(node)) is str:
            self.add('RESULT', '', self.literal(node), node)


def find_usages(nodes, fields, max_count):
    """(kind, field, value, line, column) for each usage."""
    finder = UsageFinder(nodes, fields)
    for node in nodes:
        if len(finder.usages) < max_count:
            finder.visit(node)
    return finder.usages


find_usages
